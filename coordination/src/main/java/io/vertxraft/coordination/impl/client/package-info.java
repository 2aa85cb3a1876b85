/**
 * The client logic. It is confined to the context of one {@link io.vertxraft.spi.RaftScheduler},
 * which is its only source of time and randomness, so that a simulator can run it.
 *
 * <p>A lock is never trusted by two holders, because of these invariants:
 *
 * <ol>
 *   <li>The group takes a lock from a request only when that request unlocks or its session ends.
 *   <li>A client stops trusting a grant before it sends the unlock, closes the session, or sends
 *       the hello of a newer session.
 *   <li>A grant is trusted only while {@link io.vertxraft.RaftSession#remainingMs()} is positive.
 *       That is computed at each call, so it is correct immediately after a pause.
 *   <li>Commands are applied in the order sent, so an unlock never overtakes its lock request. If
 *       the order cannot be kept, the session is abandoned.
 * </ol>
 */
package io.vertxraft.coordination.impl.client;
