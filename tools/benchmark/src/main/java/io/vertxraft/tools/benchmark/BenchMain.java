package io.vertxraft.tools.benchmark;

import io.vertxraft.tools.benchmark.app.StartCommand;
import io.vertxraft.tools.benchmark.cluster.ClusterCommand;
import io.vertxraft.tools.benchmark.database.DatabaseCommand;
import io.vertxraft.tools.benchmark.database.ServicesCommand;
import io.vertxraft.tools.benchmark.groups.GroupsCommand;
import io.vertxraft.tools.benchmark.reads.ReadsCommand;
import io.vertxraft.tools.harness.WorkDirectory;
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
        .addSubcommand("engines", new PartCommand.Engines())
        .addSubcommand("bank", new PartCommand.Bank())
        .addSubcommand("indexes", new PartCommand.Indexes())
        .addSubcommand("models", new ModelsCommand())
        .addSubcommand("database", new DatabaseCommand())
        .addSubcommand("services", new ServicesCommand())
        .addSubcommand("reads", new ReadsCommand())
        .addSubcommand("start", new StartCommand())
        .addSubcommand("cluster", new ClusterCommand())
        .addSubcommand("groups", new GroupsCommand())
        // "groups" is also a value of --measures.
        .setAllowSubcommandsAsOptionParameters(true)
        .setCaseInsensitiveEnumValuesAllowed(true);
  }
}
