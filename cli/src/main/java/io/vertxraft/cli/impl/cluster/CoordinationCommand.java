package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.impl.options.OptionText;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands for a coordination group. They use the tables and actions of a voter's console. */
@Command(
    name = "coordination",
    description = "Shows and manages the locks, nodes, maps and jobs of a coordination group.",
    subcommands = {
      CoordinationCommand.Holders.class,
      CoordinationCommand.Nodes.class,
      CoordinationCommand.Maps.class,
      CoordinationCommand.Entry.class,
      CoordinationCommand.Counters.class,
      CoordinationCommand.Quotas.class,
      CoordinationCommand.Jobs.class,
      CoordinationCommand.Runs.class,
      CoordinationCommand.RunJob.class,
      CoordinationCommand.EndRun.class,
      CoordinationCommand.Totals.class,
      CoordinationCommand.Release.class,
      CoordinationCommand.ForgetJob.class,
      CoordinationCommand.ForgetCluster.class,
      CoordinationCommand.Quota.class,
      CoordinationCommand.SetLimits.class,
      CoordinationCommand.BumpRevision.class
    },
    mixinStandardHelpOptions = true)
public final class CoordinationCommand implements Runnable {
  @Spec private CommandSpec spec;

  CoordinationCommand() {}

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "a command is missing");
  }

  /** Prints the table that has the command's name. */
  abstract static class Listing extends RowsCommand {
    @Spec private CommandSpec own;

    @Override
    final int execute(ConsoleClient console, PrintWriter out) {
      return show(own.name(), console, out);
    }
  }

  @Command(
      name = "holders",
      description = "Lists who holds which lock, election or singleton.",
      mixinStandardHelpOptions = true)
  static final class Holders extends Listing {}

  @Command(
      name = "nodes",
      description =
          "Lists the application processes that have a session, and their ephemeral entries.",
      mixinStandardHelpOptions = true)
  static final class Nodes extends Listing {}

  @Command(
      name = "maps",
      description = "Lists the maps and their sizes.",
      mixinStandardHelpOptions = true)
  static final class Maps extends Listing {}

  @Command(
      name = "jobs",
      description = "Lists the jobs, their last run, and who is running them.",
      mixinStandardHelpOptions = true)
  static final class Jobs extends Listing {}

  @Command(
      name = "totals",
      description = "Shows the revision, the size of the state and its limits.",
      mixinStandardHelpOptions = true)
  static final class Totals extends Listing {}

  /** Runs the action that has the command's name. */
  abstract static class Change extends ActionCommand {
    @Spec private CommandSpec own;

    @Override
    final String action() {
      return own.name();
    }

    /** Reads a number, which may have the unit that suits the parameter; null stays null. */
    final Long number(String flag, String parameter, String text) {
      try {
        return text == null ? null : OptionText.number(flag, parameter, text).longValueExact();
      } catch (ArithmeticException e) {
        throw usageError(format("%s is %s: give a whole number below 2^63", flag, text));
      }
    }
  }

  /** Acts on something that the application has named. */
  abstract static class NamedChange extends Change {
    @Parameters(paramLabel = "NAME", description = "The name that the application uses.")
    private String name;

    @Option(
        names = "--cluster-name",
        paramLabel = "NAME",
        description = "The application's clusterName (default: default).")
    private String cluster;

    @Override
    JsonObject parameters() {
      return new JsonObject().put("name", name).put("cluster", cluster);
    }
  }

  @Command(
      name = "release",
      description = {
        "Asks the holder of a lock, election or singleton to release it.",
        "A holder that does not answer loses it when its session expires, so there are never two."
      },
      mixinStandardHelpOptions = true)
  static final class Release extends NamedChange {
    @Option(
        names = "--kind",
        paramLabel = "KIND",
        description = "lock (default), election or singleton.")
    private String kind;

    @Override
    JsonObject parameters() {
      return super.parameters().put("kind", kind);
    }
  }

  @Command(
      name = "forget-job",
      description =
          "Forgets which runs of a job are done, after a wrong clock has claimed a future time.",
      mixinStandardHelpOptions = true)
  static final class ForgetJob extends NamedChange {}

  @Command(
      name = "limits",
      description = "Changes the limits of the state.",
      mixinStandardHelpOptions = true)
  static final class SetLimits extends Change {
    @Option(
        names = "--state-bytes-max",
        paramLabel = "SIZE",
        description = "The size of the state, such as 512MiB.")
    private String bytes;

    @Option(
        names = "--waiters-max",
        paramLabel = "N",
        description = "The number of waiters per lock.")
    private String waiters;

    @Override
    JsonObject parameters() {
      if (bytes == null && waiters == null) {
        throw usageError(
            "no limit is given: use --state-bytes-max or --waiters-max; 'raftctl coordination totals' shows them");
      }
      return new JsonObject()
          .put("stateBytesMax", number("--state-bytes-max", "stateBytesMax", bytes))
          .put("waitersMax", number("--waiters-max", "waitersMax", waiters));
    }
  }

  @Command(
      name = "bump-revision",
      description = "Raises the revision above fencing tokens that another group has issued.",
      mixinStandardHelpOptions = true)
  static final class BumpRevision extends Change {
    @Parameters(
        paramLabel = "AMOUNT",
        description = "At least the distance to the highest of those tokens.")
    private String amount;

    @Override
    JsonObject parameters() {
      return new JsonObject().put("amount", number("AMOUNT", "amount", amount));
    }
  }

  @Command(name = "counters", description = "Lists the counters.", mixinStandardHelpOptions = true)
  static final class Counters extends Listing {}

  @Command(
      name = "quotas",
      description = "Lists the size limits of clusters and maps.",
      mixinStandardHelpOptions = true)
  static final class Quotas extends Listing {}

  @Command(
      name = "entry",
      description = "Shows an entry of a map.",
      mixinStandardHelpOptions = true)
  static final class Entry extends ConsoleCommand {
    @Parameters(index = "0", paramLabel = "MAP", description = "The name of the map.")
    private String map;

    @Parameters(
        index = "1",
        paramLabel = "KEY",
        description = "As text, after a \" for an AsyncMap; or hex: and its encoded bytes.")
    private String key;

    @Option(
        names = "--cluster-name",
        paramLabel = "NAME",
        description = "The application's clusterName (default: default).")
    private String cluster;

    @Override
    int execute(ConsoleClient console, PrintWriter out) {
      JsonObject answer =
          console.act(
              "entry",
              JsonObject.of("name", map, "key", key, "cluster", cluster),
              ActionCommand.DRY_RUN,
              running -> {});
      String text =
          answer.getString("error") == null ? answer.getString("text") : answer.getString("error");
      if (json()) {
        print(answer, out);
      } else {
        out.println(PlainText.text(text));
      }
      return "DRY_RUN".equals(answer.getString("outcome")) ? ExitCodes.OK : ExitCodes.REFUSED;
    }
  }

  @Command(
      name = "quota",
      description = "Limits the size of a map, or of all maps and counters of a cluster.",
      mixinStandardHelpOptions = true)
  static final class Quota extends Change {
    @Parameters(index = "0", paramLabel = "CLUSTER", description = "The application's clusterName.")
    private String cluster;

    @Parameters(
        index = "1",
        paramLabel = "SIZE",
        description = "Such as 64MiB; 0 removes the quota.")
    private String bytes;

    @Option(names = "--map", paramLabel = "NAME", description = "Limits only this map.")
    private String map;

    @Override
    JsonObject parameters() {
      return JsonObject.of(
          "cluster", cluster, "map", map, "bytesMax", number("SIZE", "stateBytesMax", bytes));
    }
  }

  @Command(
      name = "forget-cluster",
      description = "Deletes the data of a clusterName that has no nodes.",
      mixinStandardHelpOptions = true)
  static final class ForgetCluster extends Change {
    @Parameters(paramLabel = "CLUSTER", description = "The former clusterName.")
    private String cluster;

    @Override
    JsonObject parameters() {
      return JsonObject.of("cluster", cluster);
    }
  }

  @Command(
      name = "runs",
      description = "Lists the last runs of the jobs, with their outcomes.",
      mixinStandardHelpOptions = true)
  static final class Runs extends Listing {}

  @Command(
      name = "run-job",
      description = "Requests an extra run of a job.",
      mixinStandardHelpOptions = true)
  static final class RunJob extends NamedChange {}

  @Command(
      name = "end-run",
      description = "Tells the run of a job to stop, without repeating it.",
      mixinStandardHelpOptions = true)
  static final class EndRun extends NamedChange {}
}
