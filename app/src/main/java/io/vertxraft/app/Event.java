package io.vertxraft.app;

/**
 * An event that a handler has {@linkplain WriteContext#emit emitted}.
 *
 * @param revision unique to this event and the same on every member; pass it to {@link
 *     AppClient#events(long)} to resume with the next event
 * @param value the emitted object
 * @param <E> the type of the emitted object
 */
public record Event<E>(long revision, E value) {}
