package io.vertxraft.tools.benchmark.app;

import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.benchmark.app.BankMember.Phase;
import io.vertxraft.tools.benchmark.member.Directories;
import io.vertxraft.tools.benchmark.member.JavaCommand;
import io.vertxraft.tools.harness.Launcher;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Measures a row state at several sizes. Each measurement is a group of one member with LevelDB and
 * fsync, in a JVM of its own, so that heaps and compiled code are not shared.
 */
public final class BankBenchmark {
  private static final List<String> JVM = List.of("-Xmx3g", "-Dvertx.disableDnsResolver=true");

  private final Path directory;
  private final int seconds;
  private final PrintStream out;

  BankBenchmark(Path directory, int seconds, PrintStream out) {
    this.directory = directory;
    this.seconds = seconds;
    this.out = out;
  }

  /** Arguments: a directory on the disk to be measured; entries (1000000); seconds of load (20). */
  public static void main(String[] args) throws IOException, InterruptedException {
    if (args.length < 1
        || args.length > 3
        || !Stream.of(args).skip(1).allMatch(number -> number.matches("[1-9]\\d{0,7}"))) {
      System.err.println("usage: bank DIRECTORY [ENTRIES] [SECONDS]");
      System.exit(2);
    }
    new BankBenchmark(
            Path.of(args[0]), args.length > 2 ? Integer.parseInt(args[2]) : 20, System.out)
        .run(args.length > 1 ? Integer.parseInt(args[1]) : 1_000_000);
  }

  /** Measures at this size, the throughput also at a tenth, and the pause at ten times. */
  void run(int entries) throws IOException, InterruptedException {
    JsonObject managed = measure(Bank.MANAGED, entries, Phase.FILL, Phase.RESTART);
    header(entries);
    figure("longest write in a snapshot, ms", managed.getDouble("pauseMs"));
    figure("  in the worst of five", managed.getDouble("worstPauseMs"));
    figure("restart in a new JVM, ms", managed.getDouble("restartMs"));
    figure("restart in the same JVM, ms", managed.getDouble("warmRestartMs"));
    figure("heap, MiB", managed.getDouble("heapMiB"));
    figure("writes per second", managed.getDouble("writesPerSecond"));

    int few = Math.max(1, entries / 10);
    JsonObject small = measure(Bank.MANAGED, few, Phase.FILL, Phase.RESTART);
    header(few);
    figure("writes per second", small.getDouble("writesPerSecond"));

    JsonObject large = measure(Bank.MANAGED, 10 * entries, Phase.FILL);
    header(10 * entries, "a tenth", "managed");
    row("longest write in a snapshot, ms", "pauseMs", managed, large, Target.atMost(2));
    row("  in the worst of five", "worstPauseMs", managed, large, null);
    if (Files.exists(BankMember.IO_COUNTERS)) {
      growth(entries);
    }
  }

  /** Compares the cost of the same writes in two states, one a hundred times the other. */
  void growth(int entries) throws IOException, InterruptedException {
    JsonObject small =
        measure(Bank.MANAGED, Math.max(1, 3 * entries / 100), 2 * entries, Phase.GROWTH);
    JsonObject large = measure(Bank.MANAGED, 3 * entries, 2 * entries, Phase.GROWTH);
    header(3 * entries, "1 %", "managed");
    row("bytes written per write", "bytesPerWrite", small, large, Target.atMost(2));
  }

  private JsonObject measure(Bank bank, int entries, Phase... phases)
      throws IOException, InterruptedException {
    return measure(bank, entries, seconds, phases);
  }

  private JsonObject measure(Bank bank, int entries, int load, Phase... phases)
      throws IOException, InterruptedException {
    Path home = Files.createTempDirectory(directory, "bank-benchmark");
    try {
      for (Phase phase : phases) {
        List<String> arguments =
            Stream.of(phase, bank, entries, home, load).map(String::valueOf).toList();
        List<String> command =
            JavaCommand.of(List.of("ours", "app"), JVM, BankMember.class.getName(), arguments);
        Launcher.Result result =
            Launcher.of(command).run(Duration.ofMinutes(30).plusSeconds(2L * seconds));
        if (result.exitCode() != 0) {
          throw new IOException("the member " + arguments + " has failed:\n" + result.output());
        }
      }
      return new JsonObject(Files.readString(home.resolve(BankMember.FIGURES)));
    } finally {
      Directories.delete(home);
    }
  }

  private void figure(String title, double value) {
    out.printf(Locale.ROOT, "%-32s %,9.0f%n", title, value);
  }

  private void header(int entries) {
    out.printf(Locale.ROOT, "%n%,d entries%n", entries);
  }

  private void header(int entries, String base, String subject) {
    String size = String.format(Locale.ROOT, "%,d entries", entries);
    out.printf(Locale.ROOT, "%n%-32s %9s %9s %6s%n", size, base, subject, "ratio");
  }

  /** Prints a figure of two measurements, their ratio, and the target unless that is null. */
  private void row(
      String title, String figure, JsonObject base, JsonObject subject, Target target) {
    double ratio = subject.getDouble(figure) / base.getDouble(figure);
    out.printf(
        Locale.ROOT,
        "%-32s %,9.0f %,9.0f %6.2f%s%n",
        title,
        base.getDouble(figure),
        subject.getDouble(figure),
        ratio,
        target == null ? "" : "  " + target.judge(ratio));
  }

  /** An upper bound of a ratio. */
  record Target(double bound) {
    static Target atMost(double bound) {
      return new Target(bound);
    }

    String judge(double ratio) {
      return "at most " + bound + (ratio <= bound ? ": met" : ": MISSED");
    }
  }
}
