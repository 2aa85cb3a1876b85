package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.StatusText;
import io.vertxraft.cli.impl.output.Table;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.protocol.MembershipEntry;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The membership commands. */
@Command(
    name = "members",
    description = {
      "Lists, adds, removes, replaces and moves members of a running group.",
      "Each command waits until the change is complete, and works through any member's"
          + " console."
    },
    subcommands = {
      MembersCommand.ListMembers.class,
      MembersCommand.Add.class,
      MembersCommand.Remove.class,
      MembersCommand.Replace.class,
      MembersCommand.Move.class,
      MembersCommand.SetMembers.class,
      MembersCommand.Cancel.class
    },
    mixinStandardHelpOptions = true)
public final class MembersCommand implements Runnable {
  @Spec private CommandSpec spec;

  MembersCommand() {}

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "a subcommand is missing: use list, add, remove, replace, move, set or cancel");
  }

  private static String listed(List<String> members, boolean asWitnesses) {
    return members.stream()
        .flatMap(text -> OptionText.list(text).stream())
        .map(
            text ->
                asWitnesses && !text.endsWith(OptionText.WITNESS)
                    ? text + OptionText.WITNESS
                    : text)
        .collect(Collectors.joining(","));
  }

  /** Lists the members. */
  @Command(
      name = "list",
      description = "Lists members, the pending change, and nodes waiting to be added.",
      mixinStandardHelpOptions = true)
  static final class ListMembers extends ConsoleCommand {
    ListMembers() {}

    @Override
    int execute(ConsoleClient console, PrintWriter out) {
      JsonObject members = console.get("members", Map.of());
      if (json()) {
        print(members, out);
      } else {
        lines(members).forEach(out::println);
      }
      return ExitCodes.OK;
    }

    private static List<String> lines(JsonObject members) {
      Table table = new Table("MEMBER", "ADDRESS", "ROLE", "TARGET", "REACHABLE");
      Map<String, JsonObject> all = new TreeMap<>();
      for (String list : List.of("voters", "learners", "nextVoters", "nextLearners")) {
        StatusText.objects(members.getJsonArray(list, new JsonArray()))
            .forEach(member -> all.put(member.getString("nodeId"), member));
      }
      boolean changing = members.getBoolean("changing", false);
      JsonArray answering = members.getJsonArray("answering", new JsonArray());
      all.forEach(
          (id, member) ->
              table.row(
                  id,
                  address(member),
                  role(members, "voters", "learners", member),
                  changing ? role(members, "nextVoters", "nextLearners", member) : null,
                  answering.isEmpty() ? null : answering.contains(id) ? "yes" : "no"));
      List<String> lines = new ArrayList<>(table.lines());
      if (changing) {
        String waits = members.getString("waitsFor");
        lines.add("changing" + (waits == null ? "" : ", waiting for " + PlainText.text(waits)));
      }
      if (members.getString("lastChange") != null) {
        lines.add(PlainText.text(members.getString("lastChange")));
      }
      for (Object id : members.getJsonArray("waiting", new JsonArray())) {
        lines.add(format("%s is running but is not a member", PlainText.text(String.valueOf(id))));
      }
      return lines;
    }

    /** The form that {@code members add} accepts. */
    private static String address(JsonObject member) {
      return MembershipEntry.Member.address(member.getString("host"), member.getInteger("port"));
    }

    private static String role(
        JsonObject members, String voters, String learners, JsonObject member) {
      String id = member.getString("nodeId");
      boolean isWitness = member.getBoolean("witness", false);
      if (ids(members, voters).contains(id)) {
        return isWitness ? "witness" : "voter";
      }
      String learner = isWitness ? "learner (witness)" : "learner";
      return ids(members, learners).contains(id) ? learner : null;
    }

    private static Set<String> ids(JsonObject members, String list) {
      Set<String> ids = new TreeSet<>();
      StatusText.objects(members.getJsonArray(list, new JsonArray()))
          .forEach(member -> ids.add(member.getString("nodeId")));
      return ids;
    }
  }

  /** Adds members. */
  @Command(
      name = "add",
      description = {
        "Adds members, or promotes learners to voters.",
        "Start the new nodes first, each with its own --address."
      },
      mixinStandardHelpOptions = true)
  static final class Add extends MembershipChangeCommand {
    @Parameters(arity = "1..*", paramLabel = "ID=HOST:PORT", description = "The members to add.")
    private List<String> members;

    @Option(names = "--learner", description = "Add them as learners, which do not vote.")
    private boolean learner;

    @Option(
        names = "--witness",
        description = "Add them as witnesses; the same as ID=HOST:PORT/witness.")
    private boolean witness;

    Add() {}

    @Override
    JsonObject change() {
      return new JsonObject().put(learner ? "learners" : "add", listed(members, witness));
    }
  }

  /** Removes members. */
  @Command(
      name = "remove",
      description = "Removes members. Their processes can be stopped afterwards.",
      mixinStandardHelpOptions = true)
  static final class Remove extends MembershipChangeCommand {
    @Parameters(arity = "1..*", paramLabel = "ID", description = "The members to remove.")
    private List<String> members;

    Remove() {}

    @Override
    JsonObject change() {
      return new JsonObject().put("remove", String.join(",", members));
    }
  }

  /** Replaces a member. */
  @Command(
      name = "replace",
      description = "Replaces a member, which may be down, with a new one.",
      mixinStandardHelpOptions = true)
  static final class Replace extends MembershipChangeCommand {
    @Parameters(index = "0", paramLabel = "ID", description = "The member to remove.")
    private String old;

    @Parameters(index = "1", paramLabel = "ID=HOST:PORT", description = "The member to add.")
    private String by;

    @Option(names = "--witness", description = "The new member is a witness.")
    private boolean witness;

    Replace() {}

    @Override
    JsonObject change() {
      return new JsonObject().put("remove", old).put("add", listed(List.of(by), witness));
    }
  }

  /** Changes a member's address. */
  @Command(
      name = "move",
      description = {
        "Gives a member another address. It keeps its role and its data.",
        "Correct the option members of all nodes afterwards."
      },
      mixinStandardHelpOptions = true)
  static final class Move extends MembershipChangeCommand {
    @Parameters(index = "0", paramLabel = "ID", description = "The member to move.")
    private String member;

    @Parameters(index = "1", paramLabel = "HOST:PORT", description = "Its new Raft address.")
    private String address;

    Move() {}

    @Override
    JsonObject change() {
      return new JsonObject().put("move", member + "=" + address);
    }
  }

  /** Sets the complete membership. */
  @Command(
      name = "set",
      description = "Sets the complete membership, removing all members not listed.",
      mixinStandardHelpOptions = true)
  static final class SetMembers extends MembershipChangeCommand {
    @Parameters(arity = "1..*", paramLabel = "ID=HOST:PORT", description = "The voters.")
    private List<String> members;

    @Option(
        names = "--learners",
        split = ",",
        paramLabel = "ID=HOST:PORT",
        description = "The learners, which replicate the log but do not vote.")
    private List<String> learners = List.of();

    SetMembers() {}

    @Override
    JsonObject change() {
      return new JsonObject()
          .put("add", String.join(",", members))
          .put("learners", String.join(",", learners))
          .put("complete", true);
    }
  }

  /** Cancels a pending change. */
  @Command(
      name = "cancel",
      description = "Cancels the pending change; possible until the voters change.",
      mixinStandardHelpOptions = true)
  static final class Cancel extends ActionCommand {
    Cancel() {}

    @Override
    String action() {
      return "cancel-members";
    }

    @Override
    JsonObject parameters() {
      return new JsonObject();
    }
  }
}
