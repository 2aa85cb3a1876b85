package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConnectionOptions;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.output.StandardStreams;
import io.vertxraft.cli.impl.output.StatusReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Base class of the commands that contact a running member's console. */
abstract class ConsoleCommand implements Callable<Integer> {
  static final int REQUEST_SECONDS = 10;

  @Mixin private ConnectionOptions access;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  @Spec private CommandSpec spec;

  /** Runs the command and returns the exit code. */
  abstract int execute(ConsoleClient console, PrintWriter out) throws IOException;

  /** Returns the client for this command. */
  ConsoleClient open(ConnectionOptions to) {
    return to.open(REQUEST_SECONDS);
  }

  final boolean json() {
    return json;
  }

  final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  final StandardStreams streams() {
    return StandardStreams.of(spec);
  }

  final ParameterException usageError(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /** Refuses options before this subcommand's name, which would apply to its parent and be lost. */
  final void requireOwnOptions() {
    for (OptionSpec option : spec.parent().commandLine().getParseResult().matchedOptions()) {
      if (!option.inherited()) {
        throw usageError(format("%s must follow '%s'", option.longestName(), spec.name()));
      }
    }
  }

  @Override
  public final Integer call() throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    try {
      return execute(open(access), out);
    } finally {
      out.flush();
    }
  }

  /** Prints a status as text or JSON, and returns the exit code for its health. */
  final int show(StatusReport status, PrintWriter out) {
    if (json()) {
      print(status.json(), out);
    } else {
      status.lines().forEach(out::println);
    }
    return ExitCodes.ofHealth(status.health());
  }

  static void print(JsonObject answer, PrintWriter out) {
    out.println(answer.encodePrettily());
  }
}
