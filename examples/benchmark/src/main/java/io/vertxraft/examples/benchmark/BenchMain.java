package io.vertxraft.examples.benchmark;

import io.vertxraft.examples.benchmark.cluster.ClusterCommand;
import io.vertxraft.examples.harness.WorkDirectory;
import picocli.CommandLine;

/** The command line of the benchmarks. */
public final class BenchMain {
  private BenchMain() {}

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    WorkDirectory.exitUnlessTemporaryIsWritable();
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    return new CommandLine(new PeersCommand())
        .addSubcommand("log", new PartCommand.Log())
        // Not "restart": a measure has that name, and an option's value must not be a subcommand's.
        .addSubcommand("reopen", new PartCommand.Reopen())
        .addSubcommand("engines", new PartCommand.Engines())
        .addSubcommand("snapshot", new PartCommand.Snapshot())
        .addSubcommand("entries", new PartCommand.Entries())
        .addSubcommand("pieces", new PartCommand.Pieces())
        .addSubcommand("app", new PartCommand.App())
        .addSubcommand("kv", new ServerCommand.LargeState())
        .addSubcommand("members", new ServerCommand.Members())
        .addSubcommand("cluster", new ClusterCommand())
        .addSubcommand("jmh", new MicroCommand())
        .setCaseInsensitiveEnumValuesAllowed(true);
  }
}
