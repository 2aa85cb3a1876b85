package io.vertxraft.cli;

import java.util.Map;
import picocli.CommandLine;

/** Exposes the package-private command line to the compatibility tests. */
public final class RaftCtlAccess {
  private RaftCtlAccess() {}

  public static CommandLine commandLine() {
    return RaftCtl.commandLine();
  }

  /** Makes the environment supply the default values, and returns whether it is valid. */
  public static boolean prepare(CommandLine raftctl, Map<String, String> environment) {
    return RaftCtl.prepare(raftctl, new String[0], environment) == 0;
  }
}
