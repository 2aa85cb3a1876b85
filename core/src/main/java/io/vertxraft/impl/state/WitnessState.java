package io.vertxraft.impl.state;

/** Marks the state machine with which a node runs as a witness. */
public interface WitnessState {}
