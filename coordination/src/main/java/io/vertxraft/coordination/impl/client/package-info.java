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
 *
 * <p><b>A lock leaves its holder in two ways only:</b> the holder unlocks, or its session ends. A
 * client can therefore trust a grant for as long as {@code RaftSession.remainingMs()} is positive.
 * An operator's release only asks the holder to unlock.
 *
 * <p><b>A lock request belongs to the calling verticle until its grant is delivered</b>, and is
 * withdrawn if the verticle is undeployed first. Its {@code withLock} action then has {@code
 * stopTimeoutMs} to complete before the lock is released.
 *
 * <p><b>Singletons stop early</b>, {@code stopTimeoutMs} before the session's deadline, instead of
 * their successors starting late. A dead node's singleton then moves within the session timeout.
 *
 * <p><b>A slow watch drops events and later reports the differences.</b> Its memory is bounded, and
 * it never delays the node's one feed, which also carries lock grants.
 */
package io.vertxraft.coordination.impl.client;
