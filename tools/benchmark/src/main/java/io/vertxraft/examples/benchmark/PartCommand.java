package io.vertxraft.examples.benchmark;

import io.vertxraft.examples.benchmark.app.AppBenchmark;
import io.vertxraft.examples.benchmark.app.BankBenchmark;
import io.vertxraft.examples.benchmark.app.IndexBenchmark;
import io.vertxraft.examples.benchmark.member.JavaCommand;
import io.vertxraft.examples.benchmark.storage.EngineBenchmark;
import io.vertxraft.examples.benchmark.storage.LogBenchmark;
import io.vertxraft.examples.benchmark.storage.RestartBenchmark;
import io.vertxraft.examples.benchmark.storage.SnapshotBenchmark;
import io.vertxraft.examples.benchmark.transport.EntriesBenchmark;
import io.vertxraft.examples.benchmark.transport.PiecesBenchmark;
import io.vertxraft.examples.harness.Launcher;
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
            JavaCommand.of(
                List.of("ours", "app", "rocksdb"), List.of(), main().getName(), arguments))
        .runAttached();
  }

  /** One synced append at a time. */
  @Command(
      name = "log",
      description = {
        "Latency of one synced append: a plain file, this storage and RocksDB, interleaved.",
        "Arguments: DIRECTORY [SECONDS-PER-ROW] [direct]"
      })
  static final class Log extends PartCommand {
    @Override
    Class<?> main() {
      return LogBenchmark.class;
    }
  }

  /** A storage with a long log. */
  @Command(
      name = "reopen",
      description = {
        "How long a storage with a long log takes to open.",
        "Arguments: write DIRECTORY ENTRIES PAYLOAD-BYTES, then open DIRECTORY"
      })
  static final class Reopen extends PartCommand {
    @Override
    Class<?> main() {
      return RestartBenchmark.class;
    }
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

  /** A large snapshot in a storage. */
  @Command(
      name = "snapshot",
      description = {
        "How long a storage takes to write, publish, read and receive a large snapshot.",
        "Arguments: DIRECTORY [MIB]"
      })
  static final class Snapshot extends PartCommand {
    @Override
    Class<?> main() {
      return SnapshotBenchmark.class;
    }
  }

  /** The application API. */
  @Command(
      name = "app",
      description = {
        "Throughput of JSON writes through RaftApp, relative to byte commands in a session.",
        "Arguments: DIRECTORY [SECONDS-PER-ROUND] [ROUNDS]"
      })
  static final class App extends PartCommand {
    @Override
    Class<?> main() {
      return AppBenchmark.class;
    }
  }

  /** The two kinds of application state. */
  @Command(
      name = "bank",
      description = {
        "Snapshot pause, restart, heap and throughput of a row state, relative to a JSON state.",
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

  /** Entries between two nodes. */
  @Command(
      name = "entries",
      description = {
        "Throughput of entries and replies between two nodes, over each transport.",
        "Arguments: [ROUNDS] [native]"
      })
  static final class Entries extends PartCommand {
    @Override
    Class<?> main() {
      return EntriesBenchmark.class;
    }
  }

  /** A snapshot between two nodes. */
  @Command(
      name = "pieces",
      description = {
        "Transfer of a 1 GiB snapshot over gRPC, and its effect on the latency of single"
            + " entries.",
        "Arguments: [BYTES-PER-SECOND-MAX]"
      })
  static final class Pieces extends PartCommand {
    @Override
    Class<?> main() {
      return PiecesBenchmark.class;
    }
  }
}
