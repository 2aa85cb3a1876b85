package io.vertxraft.coordinator;

import io.vertxraft.server.impl.ServerMain;

/** Runs one voter as a process. See {@code --help} for usage. */
public final class CoordinatorMain {
  private CoordinatorMain() {}

  /** Starts the voter; returns once it serves, and leaves it running. */
  public static void main(String[] arguments) {
    ServerMain.launch(new CoordinatorProgram(), arguments);
  }
}
