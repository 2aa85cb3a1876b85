package io.vertxraft.tools.benchmark.database;

import io.vertxraft.tools.benchmark.options.OptionChecks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of the commands that compare a model with PostgreSQL. */
final class ComparisonOptions {
  private static final int CLIENTS_MAX = 1_000;

  @Option(
      names = "--clients",
      split = ",",
      defaultValue = "1,16,256",
      description = "Calls in flight (${DEFAULT-VALUE}).")
  List<Integer> clients;

  @Option(names = "--rounds", defaultValue = "3", description = "Rounds (${DEFAULT-VALUE}).")
  int rounds;

  @Option(
      names = "--seconds",
      defaultValue = "2",
      description = "Length of a measurement (${DEFAULT-VALUE}).")
  int seconds;

  @Option(
      names = "--warm-up",
      defaultValue = "120",
      paramLabel = "SECONDS",
      description = "Load on each Java cluster before it is measured (${DEFAULT-VALUE}).")
  int warmUpSeconds;

  @Option(
      names = "--postgres",
      paramLabel = "DIRECTORY",
      description = "PostgreSQL's programs; by default those of Debian's package.")
  private Path postgresPrograms;

  @Option(names = "--without-postgres", description = "Leaves PostgreSQL out.")
  private boolean isWithoutPostgres;

  @Option(
      names = "--jvm-option",
      paramLabel = "OPTION",
      defaultValue = "-Xms1500m,-Xmx1500m",
      split = ",",
      description = "Options for all Java processes (${DEFAULT-VALUE}).")
  List<String> jvmOptions;

  @Option(
      names = "--dir",
      defaultValue = "${sys:java.io.tmpdir}",
      description = "Where data and logs go; they are kept after a failure (${DEFAULT-VALUE}).")
  Path parent;

  void validate(OptionChecks checks) {
    clients = clients.stream().distinct().toList();
    clients.forEach(count -> checks.within("--clients", count, 1, CLIENTS_MAX));
    checks.within("--rounds", rounds, 1, 1_000);
    checks.within("--seconds", seconds, 1, 600);
    checks.within("--warm-up", warmUpSeconds, 0, 3_600);
    checks.directory("--dir", parent);
  }

  /** Returns the directory of its programs, or null if it is left out. */
  Path findPostgres(OptionChecks checks) throws IOException {
    if (isWithoutPostgres) {
      return null;
    }
    Path found = postgresPrograms == null ? Postgres.installed().orElse(null) : postgresPrograms;
    if (found == null || !Postgres.isComplete(found)) {
      throw checks.invalid(
          "PostgreSQL's server and pgbench are missing"
              + (found == null ? "" : " in " + found)
              + ": install Debian's package postgresql, name their directory with --postgres, or"
              + " pass --without-postgres");
    }
    return found.toAbsolutePath();
  }
}
