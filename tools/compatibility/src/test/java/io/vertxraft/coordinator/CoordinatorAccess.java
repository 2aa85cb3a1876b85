package io.vertxraft.coordinator;

import io.vertxraft.server.impl.ServerApplication;
import io.vertxraft.server.impl.cli.Program;

/** Exposes the package-private program to the compatibility tests. */
public final class CoordinatorAccess {
  private CoordinatorAccess() {}

  public static Program<? extends ServerApplication> program() {
    return new CoordinatorProgram();
  }
}
