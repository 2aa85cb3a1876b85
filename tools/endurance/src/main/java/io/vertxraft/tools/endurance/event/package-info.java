/**
 * The faults and maintenance operations, one class per kind.
 *
 * <h2>The refill scenario</h2>
 *
 * <p>A group grows from one member to three under load. Each member in turn then loses its disk
 * while another one lags, and kills and partitions interrupt the refill. The empty member must
 * create no second group, and neither incomplete member may be elected.
 *
 * <h2>The shards scenario</h2>
 *
 * <p>A cluster with eight shards grows from three nodes to five and back under load. The source,
 * the target and the leader of a move in flight each get {@code kill -9}, and the rebalance or
 * decommission must resume by itself. Every key must then be readable through every node, and each
 * shard's replicas must be equal.
 *
 * <h2>Upgrades</h2>
 *
 * <p>A single group, and a sharded store on four hosts, start on each {@code --old-server} and take
 * snapshots with it. One process at a time is then replaced under load, so that both releases serve
 * side by side.
 *
 * <p>Every replica must keep its incarnation, if the earlier release reports one. Otherwise a
 * release that discarded old data would go unnoticed, because the leader refills an empty replica.
 */
package io.vertxraft.tools.endurance.event;
