/**
 * Locks, elections, singleton verticles, counters, maps and scheduled jobs for any Vert.x
 * application; start with {@link io.vertxraft.coordination.Coordination}.
 *
 * <p>The RxJava 3 form of this package is {@code io.vertxraft.rxjava3.coordination}.
 */
package io.vertxraft.coordination;
