package io.vertxraft.examples.kv;

import io.vertxraft.server.impl.ServerMain;

/** Runs one member as a process. See {@code --help} for usage. */
public final class KvMain {
  private KvMain() {}

  /** Starts the member; returns once it serves, and leaves it running. */
  public static void main(String[] arguments) {
    ServerMain.launch(new KvProgram(), arguments);
  }
}
