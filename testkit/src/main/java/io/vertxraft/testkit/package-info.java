/**
 * Test support for the low-level API. For a {@code RaftModel}, use {@code
 * io.vertxraft.app.testkit}.
 *
 * <ul>
 *   <li>Test failovers and verticles in a {@link io.vertxraft.testkit.TestGroup}, whose storage and
 *       network are in memory.
 *   <li>Test determinism and snapshots under faults with {@link
 *       io.vertxraft.testkit.run.RaftSimulation}.
 *   <li>Test a custom storage with the contracts in {@code io.vertxraft.testkit.storage}.
 * </ul>
 */
package io.vertxraft.testkit;
