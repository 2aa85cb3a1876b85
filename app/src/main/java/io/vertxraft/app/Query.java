package io.vertxraft.app;

/**
 * Marks a request that reads the replicated state, usually a record. Register it with {@link
 * RaftModel#query}.
 *
 * @param <R> the type of the result
 */
public interface Query<R> {}
