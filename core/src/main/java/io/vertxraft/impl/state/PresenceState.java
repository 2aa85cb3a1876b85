package io.vertxraft.impl.state;

/**
 * Marks a state machine through whose sessions the clients find each other. A copy of its group
 * opens no session until each inherited one has ended or has been renewed in the copy, so that its
 * clients never find those of the original.
 */
public interface PresenceState {}
