/**
 * Runs hosts with many groups in virtual time.
 *
 * <p>Clients send bursts of commands, linearizable reads and lease reads through any node. An
 * operator creates, destroys, recreates, moves and stops groups, and drains, decommissions and
 * rebalances nodes. Faults are power cuts, kills, shutdowns, failed fsyncs, up to three wiped
 * disks, pauses, stalled disks and event loops, partitions, and lost, duplicated or late messages;
 * some strike just after an operation has begun. Several nodes create and destroy one id at once.
 * In some runs a node joins late with a partial node list, an upgrade is finalized, or a group has
 * a member that runs no host. Half of the clusters set {@code replaceAfterMs}.
 *
 * <h2>Invariants</h2>
 *
 * <p>Each group is checked against I1 to I8, I10, I11, I13, I15, I36, L1, R-16 and R-39, and
 * against these invariants:
 *
 * <ul>
 *   <li><b>I19, permanent destruction:</b> a destroyed group applies and answers nothing.
 *   <li><b>I20, safe deletion:</b> data is deleted only after a committed removal or destruction
 *       (or a requested one, if nothing is committed), and after its tombstone is durable.
 *   <li><b>I21, unique incarnation:</b> the incarnation of a deleted replica never returns.
 *   <li><b>I30, unique group:</b> no group starts while a node holds another one of that id that is
 *       not destroyed.
 *   <li><b>I33, safe repair:</b> a repair replaces only the lost node, keeps the number of voters
 *       and the spread over zones, and spares a drained node; no addition exceeds the recorded
 *       number.
 *   <li><b>L4, progress:</b> without client traffic, every group gets a leader, equal logs and
 *       equal commit indexes, and former replicas are deleted.
 *   <li><b>L5, quiescence:</b> every group then becomes quiescent, unless a member runs no host.
 * </ul>
 *
 * <p>L4 and L5 are checked when the faults end, after the loss of one more node, and after its
 * return. Groups whose quorum was wiped are first destroyed by force, and the registry must recover
 * by itself.
 *
 * <p>{@code HostBugsTest} injects 17 bugs, 16 of which were reported in other multi-Raft
 * implementations, and a script in {@code HostScenarios} finds each. One script checks <b>I38,
 * named leaders:</b> an empty host joins no cluster that its options do not name.
 */
package io.vertxraft.tools.verification.host;
