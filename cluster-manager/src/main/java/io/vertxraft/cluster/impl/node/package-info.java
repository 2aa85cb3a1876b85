/**
 * The life cycle of a cluster node, and its view of the other nodes.
 *
 * <p><b>The node listener sees the nodes as of its event</b>, so that all nodes choose the same HA
 * failover target. HA entries of nodes that joined later are hidden from it, because HA would take
 * those nodes for failed ones.
 */
package io.vertxraft.cluster.impl.node;
