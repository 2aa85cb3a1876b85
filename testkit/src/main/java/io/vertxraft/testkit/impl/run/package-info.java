/**
 * Complete simulation runs: real nodes on simulated machines, with faults and clients derived from
 * one seed, and every safety invariant checked after every step.
 *
 * <p>A <em>life</em> is one incarnation of a node, from a start until its process ends. A
 * <em>mark</em> is a coverage point, and a <em>choice</em> is a point where a member may take a
 * legal but unusual path.
 *
 * <h2>Administrative operations</h2>
 *
 * <p>Each run of the profile {@code operations} has several episodes, such as a restore, a forced
 * recovery, a rolling upgrade or the repair of a replica. {@code FaultKind} describes them, from
 * {@code BACKUP} on.
 *
 * <p>A restore or a forced recovery ends the group. Its successor runs on new machines, starts with
 * the surviving part of the committed log, and receives the later faults of the plan. All
 * invariants apply to it. No node of the former group returns; scripted scenarios cover that.
 * {@code RaftSimulation} and {@code --spec} leave these operations out.
 *
 * <p>{@code OperationsCoveredTest} fails if {@code RaftNode} or {@code MemberAdmin} has an
 * administrative method that no fault calls.
 */
package io.vertxraft.testkit.impl.run;
