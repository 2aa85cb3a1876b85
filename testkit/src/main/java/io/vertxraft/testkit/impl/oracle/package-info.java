/**
 * The safety invariants of Raft as checks (oracles) that run after every simulation step, against
 * the nodes' state and the disks' durable content. Independent of the consensus code.
 *
 * <p>Applications need not call this package: {@link io.vertxraft.testkit.run.RaftSimulation} runs
 * the checks.
 */
package io.vertxraft.testkit.impl.oracle;
