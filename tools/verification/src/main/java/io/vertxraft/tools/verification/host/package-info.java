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
 * against the invariants of hosts. {@code docs/internals/invariants.md} defines them.
 *
 * <p>L4 and L5 are checked when the faults end, after the loss of one more node, and after its
 * return. Groups whose quorum was wiped are first destroyed by force, and the registry must recover
 * by itself.
 *
 * <p>{@code HostBugsTest} injects 17 bugs, 16 of which were reported in other multi-Raft
 * implementations, and a script in {@code HostScenarios} finds each. One script checks I38.
 */
package io.vertxraft.tools.verification.host;
