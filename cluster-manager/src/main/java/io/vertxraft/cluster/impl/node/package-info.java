/** The life cycle of a cluster node, and its view of the other nodes. */
package io.vertxraft.cluster.impl.node;
