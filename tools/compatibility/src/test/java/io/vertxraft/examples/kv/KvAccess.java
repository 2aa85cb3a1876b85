package io.vertxraft.examples.kv;

import io.vertxraft.server.impl.ServerApplication;
import io.vertxraft.server.impl.cli.Program;

/** Exposes the package-private program to the compatibility tests. */
public final class KvAccess {
  private KvAccess() {}

  public static Program<? extends ServerApplication> program() {
    return new KvProgram();
  }
}
