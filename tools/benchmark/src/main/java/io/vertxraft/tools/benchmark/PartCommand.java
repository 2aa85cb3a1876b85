package io.vertxraft.tools.benchmark;

import io.vertxraft.tools.benchmark.app.BankBenchmark;
import io.vertxraft.tools.benchmark.app.IndexBenchmark;
import io.vertxraft.tools.benchmark.member.JavaCommand;
import io.vertxraft.tools.benchmark.storage.EngineBenchmark;
import io.vertxraft.tools.harness.Launcher;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Measurements of one part alone, in a process that has the libraries for them. */
abstract class PartCommand implements Callable<Integer> {
  @Parameters(arity = "0..*", description = "Arguments of the measurement.")
  private List<String> arguments = List.of();

  abstract Class<?> main();

  @Override
  public Integer call() throws IOException, InterruptedException {
    return Launcher.of(
            JavaCommand.of(List.of("ours", "app"), List.of(), main().getName(), arguments))
        .runAttached();
  }

  /** The two storage engines. */
  @Command(
      name = "engines",
      description = {
        "Compares the native and the Java storage engine.",
        "Arguments: DIRECTORY [ROUNDS]"
      })
  static final class Engines extends PartCommand {
    @Override
    Class<?> main() {
      return EngineBenchmark.class;
    }
  }

  /** The two kinds of application state. */
  @Command(
      name = "bank",
      description = {
        "Snapshot pause, restart, heap and throughput of a row state.",
        "Arguments: DIRECTORY [ENTRIES] [SECONDS-OF-LOAD]"
      })
  static final class Bank extends PartCommand {
    @Override
    Class<?> main() {
      return BankBenchmark.class;
    }
  }

  /** Declared indexes. */
  @Command(
      name = "indexes",
      description = {
        "Throughput, lookups, heap and restart with declared indexes, relative to hand-kept ones.",
        "Arguments: DIRECTORY [ROWS] [ROUNDS]"
      })
  static final class Indexes extends PartCommand {
    @Override
    Class<?> main() {
      return IndexBenchmark.class;
    }
  }
}
