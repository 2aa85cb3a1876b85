package io.vertxraft.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import picocli.CommandLine;

/**
 * One run of {@code raftctl} in this process.
 *
 * @param output its standard output and errors
 */
public record InProcessRaftCtl(int exitCode, String output) {
  /** Runs a command. */
  public static InProcessRaftCtl run(Map<String, String> environment, String... arguments) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    CommandLine raftctl = RaftCtl.commandLine(arguments).setOut(writer).setErr(writer);
    return new InProcessRaftCtl(
        RaftCtl.execute(raftctl, arguments, environment), output.toString());
  }
}
