package io.vertxraft.coordinator;

import io.vertxraft.server.impl.ServerMain;

/** Runs one voter as a process. See {@code --help} for usage. */
public final class CoordinatorMain {
  private CoordinatorMain() {}

  /** Starts the voter; returns once it serves, and leaves it running. */
  public static void main(String[] arguments) {
    // cron-utils brings SLF4J without a provider. Vert.x probes it, and uses java.util.logging.
    System.getProperties().putIfAbsent("slf4j.internal.verbosity", "ERROR");
    ServerMain.launch(new CoordinatorProgram(), arguments);
  }
}
