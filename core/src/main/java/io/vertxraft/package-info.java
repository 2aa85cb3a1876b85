/**
 * The low-level API of vertx-raft. Most services need only the application API, {@code
 * io.vertxraft.app}, or the locks and singletons of {@code io.vertxraft.coordination}.
 *
 * <p>The recommended path for each task:
 *
 * <ul>
 *   <li>Define the state with a {@link io.vertxraft.TypedStateMachine}, or with a {@link
 *       io.vertxraft.StateMachine} for bytes or asynchronous batches.
 *   <li>Start a member by deploying a {@link io.vertxraft.RaftVerticle}.
 *   <li>Write and read through a {@link io.vertxraft.RaftClient}: {@link
 *       io.vertxraft.RaftNode#client} on a member, {@link io.vertxraft.RaftClient#create}
 *       elsewhere. It retries through failovers without applying a command twice.
 *   <li>Run many groups in a {@link io.vertxraft.RaftHost}, and call them through a {@link
 *       io.vertxraft.RaftHostClient}.
 * </ul>
 *
 * <p>{@link io.vertxraft.RaftNode#apply} and {@link io.vertxraft.RaftHost#group} do not retry after
 * a failover: a command in flight then has an unknown outcome.
 *
 * <p>Only custom storage and transports need {@code io.vertxraft.spi}, {@code
 * io.vertxraft.protocol} and {@code io.vertxraft.peer}.
 *
 * <p>The RxJava 3 form of this package is {@code io.vertxraft.rxjava3}.
 */
@ModuleGen(name = "vertx-raft", groupPackage = "io.vertxraft")
package io.vertxraft;

import io.vertx.codegen.annotations.ModuleGen;
