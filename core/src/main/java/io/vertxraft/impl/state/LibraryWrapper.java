package io.vertxraft.impl.state;

/**
 * Marks a {@code DelegatingStateMachine} that has no need to see queries. Any other wrapper may
 * check or audit them, so the queries of clients never bypass it.
 */
public interface LibraryWrapper {}
