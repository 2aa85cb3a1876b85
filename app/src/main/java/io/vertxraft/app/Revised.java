package io.vertxraft.app;

/**
 * The result of a query with the revision of the state that it was read from.
 *
 * @param revision pass it to {@link AppClient#events(long)} to receive exactly the later events
 * @param value the query's result
 * @param <R> the type of the result
 */
public record Revised<R>(long revision, R value) {}
