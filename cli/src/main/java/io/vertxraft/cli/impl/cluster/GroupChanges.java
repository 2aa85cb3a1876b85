package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.output.PlainText;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code raftctl groups}. */
final class GroupChanges {
  private GroupChanges() {}

  /** A command on one group. */
  abstract static class OfGroup extends HostActionCommand {
    @Parameters(index = "0", paramLabel = "GROUP", description = "The group's id.")
    private String groupId;

    final String groupId() {
      return groupId;
    }

    @Override
    JsonObject parameters() {
      return new JsonObject().put("group", groupId);
    }
  }

  /** Creates a group. */
  @Command(
      name = "create",
      description = {
        "Creates a group on the given nodes, or on those with the fewest replicas.",
        "Repeating the command completes an interrupted creation."
      },
      mixinStandardHelpOptions = true)
  static final class Create extends OfGroup {
    @Option(
        names = "--replicas",
        paramLabel = "ID,...",
        description = "The nodes, which must all be up.")
    private String replicas;

    @Option(
        names = "--replica-count",
        paramLabel = "N",
        description = "The number of replicas, instead of --replicas.")
    private Integer replicaCount;

    @Option(
        names = "--overrides",
        paramLabel = "JSON",
        description = "The Raft options that differ from the host's defaults.")
    private String overrides;

    Create() {}

    @Override
    String action() {
      return "create-group";
    }

    @Override
    JsonObject parameters() {
      return super.parameters()
          .put("replicas", replicas)
          .put("replicaCount", replicaCount)
          .put("overrides", overrides);
    }
  }

  /** A command on one replica, which only the console of its node can run. */
  abstract static class OfReplica extends OfGroup {
    @Option(
        names = "--node",
        paramLabel = "ID",
        required = true,
        description = "The replica's node. Its console must be among the --url addresses.")
    private String node;

    @Override
    final String preferredMember() {
      return node;
    }

    @Override
    JsonObject parameters() {
      return super.parameters().put("node", node);
    }
  }

  /** Stops a replica. */
  @Command(
      name = "stop",
      description = "Stops one replica of a group. It keeps its data and remains a member.",
      mixinStandardHelpOptions = true)
  static final class Stop extends OfReplica {
    @Option(names = "--force", description = "Stop it even if the other replicas are no quorum.")
    private boolean force;

    Stop() {}

    @Override
    String action() {
      return "stop-replica";
    }

    @Override
    JsonObject parameters() {
      return super.parameters().put("force", force);
    }
  }

  /** Starts a replica. */
  @Command(
      name = "start",
      description = "Starts a stopped or failed replica of a group.",
      mixinStandardHelpOptions = true)
  static final class Start extends OfReplica {
    Start() {}

    @Override
    String action() {
      return "start-replica";
    }
  }

  /** Moves a replica. */
  @Command(
      name = "move",
      description = "Moves a replica to another node, and waits until it has arrived.",
      mixinStandardHelpOptions = true)
  static final class Move extends OfGroup {
    @Option(
        names = "--from",
        paramLabel = "ID",
        required = true,
        description = "The node that has the replica.")
    private String from;

    @Option(
        names = "--to",
        paramLabel = "ID",
        required = true,
        description = "The node that receives it.")
    private String to;

    Move() {}

    @Override
    String action() {
      return "move-replica";
    }

    @Override
    JsonObject parameters() {
      return super.parameters().put("from", from).put("to", to);
    }
  }

  /** Records the number of replicas. */
  @Command(
      name = "set-replica-count",
      description = {
        "Records how many voters a group should have. It removes no replica.",
        "A rebalance adds the missing replicas; with replaceAfterMs set, the cluster adds them by itself after that time."
      },
      mixinStandardHelpOptions = true)
  static final class SetReplicaCount extends OfGroup {
    @Parameters(index = "1", paramLabel = "N", description = "The number of voters, 1 to 9.")
    private int count;

    SetReplicaCount() {}

    @Override
    String action() {
      return "set-replica-count";
    }

    @Override
    JsonObject parameters() {
      return super.parameters().put("replicaCount", count);
    }
  }

  /** Destroys a group. */
  @Command(
      name = "destroy",
      description = "Deletes a group and all its data on every node. This cannot be undone.",
      mixinStandardHelpOptions = true)
  static final class Destroy extends OfGroup {
    @Option(
        names = "--confirm",
        paramLabel = "GROUP",
        description = "The group's id again. A terminal asks for it if it is missing.")
    private String confirm;

    @Option(
        names = "--force",
        description =
            "Destroys it without its quorum. Make sure that it is not working on unreachable nodes.")
    private boolean force;

    @Option(
        names = "--node",
        paramLabel = "ID",
        description = "With --force, if several groups have the id: a node of the one to destroy.")
    private String node;

    Destroy() {}

    @Override
    String action() {
      return "destroy-group";
    }

    @Override
    boolean isConfirmed(PrintWriter out) throws IOException {
      if (confirm == null) {
        out.print(
            format(
                "This deletes all data of group %s. Type its id to continue: ",
                PlainText.text(groupId())));
        out.flush();
        confirm = streams().readLine();
        return confirm.equals(groupId());
      }
      return true;
    }

    @Override
    JsonObject parameters() {
      if (confirm == null && !isDryRun()) {
        throw usageError(
            format(
                "destroying a group deletes its data: add --confirm %s",
                PlainText.text(groupId())));
      }
      JsonObject parameters =
          super.parameters().put("confirm", confirm == null ? groupId() : confirm);
      if (force) {
        parameters.put("force", true);
      }
      return node == null ? parameters : parameters.put("node", node);
    }
  }
}
