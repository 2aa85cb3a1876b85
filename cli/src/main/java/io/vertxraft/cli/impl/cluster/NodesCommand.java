package io.vertxraft.cli.impl.cluster;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.http.ConnectionOptions;
import io.vertxraft.cli.impl.http.ConsoleClient;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists and manages the nodes of a cluster of hosts. */
@Command(
    name = "nodes",
    description = {
      "Lists the nodes of a cluster of hosts and the operations in progress, as 'raftctl status' does.",
      "The exit code is 0 if all is healthy, 1 if a node is down or a group is degraded, and 3 if a group has no leader."
    },
    subcommands = {
      NodesCommand.Drain.class,
      NodesCommand.Undrain.class,
      NodesCommand.Decommission.class,
      NodesCommand.Move.class,
      NodesCommand.Rebalance.class,
      NodesCommand.CancelRebalance.class,
      NodesCommand.RebuildRegistry.class
    },
    mixinStandardHelpOptions = true)
public final class NodesCommand extends ConsoleCommand {
  NodesCommand() {}

  @Override
  ConsoleClient open(ConnectionOptions to) {
    return to.openRoot(REQUEST_SECONDS);
  }

  @Override
  int execute(ConsoleClient console, PrintWriter out) {
    return show(ClusterStatus.read(console, !json()), out);
  }

  /** Drains a node. */
  @Command(
      name = "drain",
      description = {
        "Transfers a node's leaderships, for maintenance.",
        "It keeps its replicas and stays drained, also after a restart, until it is undrained."
      },
      mixinStandardHelpOptions = true)
  static final class Drain extends NodeOperationCommand {
    @Parameters(index = "0", paramLabel = "NODE", description = "The node's id.")
    private String node;

    Drain() {}

    @Override
    String action() {
      return "drain";
    }

    @Override
    JsonObject parameters() {
      return new JsonObject().put("node", node);
    }
  }

  /** Undrains a node. */
  @Command(
      name = "undrain",
      description = "Ends a node's drain and cancels its decommission.",
      mixinStandardHelpOptions = true)
  static final class Undrain extends HostActionCommand {
    @Parameters(index = "0", paramLabel = "NODE", description = "The node's id.")
    private String node;

    Undrain() {}

    @Override
    String action() {
      return "undrain";
    }

    @Override
    JsonObject parameters() {
      return new JsonObject().put("node", node);
    }
  }

  /** Decommissions a node. */
  @Command(
      name = "decommission",
      description = "Moves all replicas off a node, so that it can be shut down permanently.",
      mixinStandardHelpOptions = true)
  static final class Decommission extends NodeOperationCommand {
    @Parameters(index = "0", paramLabel = "NODE", description = "The node's id.")
    private String node;

    Decommission() {}

    @Override
    String action() {
      return "decommission";
    }

    @Override
    JsonObject parameters() {
      return new JsonObject().put("node", node);
    }

    @Override
    boolean isPreviewed() {
      return true;
    }

    @Override
    String concern(JsonObject effect) {
      return "This empties the node.";
    }
  }

  /** Changes a node's address. */
  @Command(
      name = "move",
      description = {
        "Gives a node that is down another address. It keeps its replicas.",
        "Correct its address in the options of all nodes afterwards."
      },
      mixinStandardHelpOptions = true)
  static final class Move extends HostActionCommand {
    @Parameters(index = "0", paramLabel = "NODE", description = "The node's id.")
    private String node;

    @Parameters(index = "1", paramLabel = "HOST:PORT", description = "Its new Raft address.")
    private String address;

    Move() {}

    @Override
    String action() {
      return "move-node";
    }

    @Override
    JsonObject parameters() {
      return JsonObject.of("node", node, "address", address);
    }
  }

  /** Rebalances replicas. */
  @Command(
      name = "rebalance",
      description =
          "Adds missing replicas, and moves replicas from the fullest nodes to the emptiest. Use it after adding nodes.",
      mixinStandardHelpOptions = true)
  static final class Rebalance extends NodeOperationCommand {
    @Option(
        names = "--replicas",
        paramLabel = "N",
        description = "Raises every group to at least this number of voters, 1 to 9.")
    private Integer replicas;

    Rebalance() {}

    @Override
    String action() {
      return "rebalance";
    }

    @Override
    JsonObject parameters() {
      return replicas == null ? new JsonObject() : JsonObject.of("replicaCount", replicas);
    }
  }

  /** Cancels a rebalance. */
  @Command(
      name = "cancel-rebalance",
      description = "Cancels the rebalance. Moves that have started are completed.",
      mixinStandardHelpOptions = true)
  static final class CancelRebalance extends HostActionCommand {
    CancelRebalance() {}

    @Override
    String action() {
      return "cancel-rebalance";
    }

    @Override
    JsonObject parameters() {
      return new JsonObject();
    }
  }

  /** Rebuilds the registry. */
  @Command(
      name = "rebuild-registry",
      description =
          "Builds the registry from the groups on the nodes, after it has permanently lost its quorum.",
      mixinStandardHelpOptions = true)
  static final class RebuildRegistry extends HostActionCommand {
    @Option(
        names = "--lost",
        paramLabel = "ID",
        split = ",",
        description = "The nodes that are permanently down. All others must be up.")
    private List<String> lost = new ArrayList<>();

    RebuildRegistry() {}

    @Override
    String action() {
      return "rebuild-registry";
    }

    @Override
    JsonObject parameters() {
      return lost.isEmpty() ? new JsonObject() : JsonObject.of("lost", String.join(",", lost));
    }
  }
}
