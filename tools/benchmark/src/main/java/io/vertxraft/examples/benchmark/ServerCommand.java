package io.vertxraft.examples.benchmark;

import io.vertxraft.examples.benchmark.member.JavaCommand;
import io.vertxraft.examples.benchmark.server.LargeStateBenchmark;
import io.vertxraft.examples.benchmark.server.MovingMembersBenchmark;
import io.vertxraft.examples.harness.Launcher;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** Measures the key-value server, in a process that has the libraries for it. */
abstract sealed class ServerCommand implements Callable<Integer> {
  private final Class<?> benchmark;

  @Unmatched private List<String> arguments = new ArrayList<>();

  private ServerCommand(Class<?> benchmark) {
    this.benchmark = benchmark;
  }

  @Override
  public final Integer call() throws IOException, InterruptedException {
    return Launcher.of(
            JavaCommand.of(List.of("ours", "app"), List.of(), benchmark.getName(), arguments))
        .runAttached();
  }

  @Command(
      name = "kv",
      description =
          "Measures the cost of large snapshots in a group of key-value servers; see kv --help.")
  static final class LargeState extends ServerCommand {
    LargeState() {
      super(LargeStateBenchmark.class);
    }
  }

  @Command(
      name = "members",
      description =
          "Measures the effect on clients of replacing all members at once; see members --help.")
  static final class Members extends ServerCommand {
    Members() {
      super(MovingMembersBenchmark.class);
    }
  }
}
