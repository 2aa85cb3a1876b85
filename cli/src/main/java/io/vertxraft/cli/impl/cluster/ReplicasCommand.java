package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.StatusText;
import io.vertxraft.cli.impl.output.Table;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The commands that compare and repair the members' states. */
@Command(
    name = "replicas",
    description = "Compares the members' states, and repairs a member that has diverged.",
    subcommands = {ReplicasCommand.Check.class, ReplicasCommand.Repair.class},
    mixinStandardHelpOptions = true)
public final class ReplicasCommand implements Runnable {
  @Spec private CommandSpec spec;

  ReplicasCommand() {}

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "a subcommand is missing: use check or repair");
  }

  /** Runs a replica check. */
  @Command(
      name = "check",
      description = {
        "Compares all members' checksums at one log index, through any member's console.",
        "Exit code: 1 if a member differs, 4 if no member could be verified, otherwise 0."
      },
      mixinStandardHelpOptions = true)
  static final class Check extends ActionCommand {
    Check() {}

    @Override
    String action() {
      return "check-replicas";
    }

    @Override
    JsonObject parameters() {
      return new JsonObject();
    }

    @Override
    void printDone(JsonObject answer, PrintWriter out) {
      Table table = new Table("NODE", "VERDICT", ">VERSION", "STATE", "REPLIES", ">AFTER");
      List<JsonObject> replicas = replicas(answer);
      for (JsonObject replica : replicas) {
        JsonObject checksum = replica.getJsonObject("checksum");
        boolean reported = checksum.getString("replies") != null;
        table.row(
            checksum.getString("nodeId"),
            PlainText.name(replica.getString("verdict")),
            reported ? checksum.getInteger("applicationVersion") : null,
            checksum.getString("state"),
            checksum.getString("outcomes", checksum.getString("replies")),
            reported ? checksum.getLong("repliesAfterIndex") : null);
      }
      table.lines().forEach(out::println);
      out.println();
      super.printDone(answer, out);
      for (JsonObject replica : replicas) {
        String advice = advice(replica);
        if (advice != null) {
          out.println(PlainText.text(advice));
        }
      }
      if (has(answer, "DISPUTED")) {
        out.println(
            "choose the correct member, and run 'raftctl replicas repair --from ID' with the --url of each other member");
      }
    }

    private static String advice(JsonObject replica) {
      String id = replica.getJsonObject("checksum").getString("nodeId");
      if ("DIVERGED".equals(replica.getString("verdict"))) {
        return format(
            "%s: fix the cause, then run 'raftctl replicas repair' with the --url of %1$s", id);
      }
      String detail = replica.getString("detail");
      return detail == null ? null : id + ": " + detail;
    }

    @Override
    int exitCodeDone(JsonObject answer) {
      if (has(answer, "DIVERGED") || has(answer, "DISPUTED")) {
        return ExitCodes.UNHEALTHY;
      }
      return has(answer, "AGREES") ? ExitCodes.OK : ExitCodes.REFUSED;
    }

    private static boolean has(JsonObject answer, String verdict) {
      return replicas(answer).stream().anyMatch(one -> verdict.equals(one.getString("verdict")));
    }

    private static List<JsonObject> replicas(JsonObject answer) {
      return StatusText.objects(answer.getJsonObject("result").getJsonArray("replicas"));
    }
  }

  /** Repairs the member that serves the console. */
  @Command(
      name = "repair",
      description = {
        "Replaces the state of the member at --url with a new snapshot of another member.",
        "That member rejects reads meanwhile, and deletes its own snapshots. It must have been found"
            + " different by a check, or be named with --member."
      },
      mixinStandardHelpOptions = true)
  static final class Repair extends ActionCommand {

    @Option(
        names = "--from",
        paramLabel = "ID",
        description =
            "The member whose state is correct (default: one that agrees with the majority).")
    private String from;

    @Option(
        names = "--member",
        paramLabel = "ID",
        description = "The member to repair; refused unless --url includes its console.")
    private String member;

    Repair() {}

    @Override
    String action() {
      return "repair-replica";
    }

    @Override
    JsonObject parameters() {
      return new JsonObject().put("member", member).put("from", from);
    }

    @Override
    String preferredMember() {
      return member;
    }
  }
}
