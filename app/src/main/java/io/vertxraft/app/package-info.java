/**
 * The application API, the recommended way to replicate a state of your own.
 *
 * <ul>
 *   <li>Describe the state, its writes and its queries in a {@link io.vertxraft.app.RaftModel}.
 *   <li>Start a member by deploying a {@link io.vertxraft.app.RaftApp}, and write and read through
 *       it. One call never applies its write twice.
 *   <li>Call the group from another process with {@link io.vertxraft.app.RaftApp#connect}.
 *   <li>Run the model in many groups with {@link io.vertxraft.app.AppGroups}.
 *   <li>Test it with {@code io.vertxraft.app.testkit}.
 * </ul>
 */
package io.vertxraft.app;
