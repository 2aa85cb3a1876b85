package io.vertxraft.app;

/**
 * Marks a request that changes the replicated state, usually a record. Register it with {@link
 * RaftModel#write}.
 *
 * @param <R> the type of the reply
 */
public interface Write<R> {}
