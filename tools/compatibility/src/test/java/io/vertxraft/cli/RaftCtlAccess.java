package io.vertxraft.cli;

import io.vertxraft.cli.impl.output.StandardStreams;
import java.io.OutputStream;
import picocli.CommandLine;

/** Exposes the package-private command line to the compatibility tests. */
public final class RaftCtlAccess {
  private RaftCtlAccess() {}

  public static CommandLine commandLine() {
    return RaftCtl.commandLine();
  }

  /** Returns a command line that writes its binary output, such as rows, to a stream. */
  public static CommandLine commandLine(OutputStream out) {
    return RaftCtl.commandLine(
        new StandardStreams() {
          @Override
          public OutputStream out() {
            return out;
          }
        });
  }
}
