package io.vertxraft.console.impl.actions;

import static io.vertxraft.console.impl.actions.HostAction.allow;
import static io.vertxraft.console.impl.actions.HostAction.done;
import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainOptions;
import io.vertxraft.DrainReport;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftHost;
import io.vertxraft.console.ActionParameter;
import io.vertxraft.console.impl.actions.ActionRuns.Preview;
import io.vertxraft.console.impl.actions.ReportingAction.Report;
import io.vertxraft.console.impl.host.Operations;
import io.vertxraft.console.impl.host.StopCheck;
import io.vertxraft.impl.quorum.NodeMoveCheck;
import io.vertxraft.impl.quorum.RegisteredNodes;
import io.vertxraft.impl.text.Words;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The actions that drain, decommission, move and rebalance nodes, or switch all groups. Each
 * operation on nodes ends, and is audited, as soon as the host has stored the operation; the {@code
 * nodes} endpoint reports its progress.
 */
final class NodeActions {
  private final RaftHost host;

  NodeActions(RaftHost host) {
    this.host = host;
  }

  private static List<ActionParameter> node(String description) {
    return List.of(ActionParameter.member("node", "Node", description));
  }

  List<HostAction> all() {
    return List.of(
        operation(
            "drain",
            "Drain node",
            "Transfers a node's leaderships, for maintenance. It keeps its replicas and its votes.",
            node("the node to drain"),
            host::drain,
            this::stopWarning),
        new HostAction(
            "undrain",
            "Undrain node",
            "Ends a node's drain and cancels its decommission.",
            "node",
            node("the node to undrain"),
            p ->
                Future.succeededFuture(
                    allow(
                        format("%s accepts leaderships and replicas again", p.getString("node")))),
            p ->
                done(
                    host.undrain(p.getString("node")),
                    format("%s was undrained", p.getString("node")))),
        operation(
            "decommission",
            "Decommission node",
            "Moves all replicas off a node, so that it can be shut down permanently.",
            node("the node to empty"),
            host::decommission,
            p -> Future.succeededFuture()),
        moveNode(),
        operation(
            "rebalance",
            "Rebalance replicas",
            "Adds missing replicas, and moves replicas from the fullest nodes to the emptiest. Use it after adding nodes.",
            List.of(
                HostAction.optional(
                    "replicaCount",
                    "Number of replicas",
                    ActionParameter.Type.NUMBER,
                    "raises every group to at least this number of voters, 1 to 9")),
            host::rebalance,
            p -> Future.succeededFuture()),
        new HostAction(
            "cancel-rebalance",
            "Cancel rebalance",
            "Cancels the rebalance. Moves that have started are completed.",
            "node",
            List.of(),
            p -> Future.succeededFuture(allow("the rebalance starts no more moves")),
            p -> done(host.cancelRebalance(), "no rebalance starts further moves")),
        new HostAction(
            "finalize-upgrade",
            "Finalize upgrade",
            "Switches all groups to the newest format version. Earlier releases can then no longer run.",
            "node",
            List.of(),
            p ->
                ofAllGroups(
                    "all groups switch to the newest format version, which rules out a rollback"),
            p -> done(host.finalizeUpgrade(), "the upgrade of all groups is finalized")),
        rebuildRegistry(),
        readOnly(),
        bootstrap());
  }

  /** Previews a switch of all groups. It still switches those that it can if a node is down. */
  private Future<Preview> ofAllGroups(String effect) {
    return host.status()
        .map(status -> status.nodes().stream().filter(node -> !node.up()).map(NodeInfo::nodeId))
        .map(Stream::toList)
        .map(
            down ->
                allow(
                    down.isEmpty()
                        ? effect
                        : format(
                            "%s; but without an answer from %s, the action may switch only some groups and fail",
                            effect, Words.list(down))));
  }

  private HostAction moveNode() {
    return new HostAction(
        "move-node",
        "Move node",
        "Gives a node that is down another address. It keeps its replicas.",
        "node",
        List.of(
            ActionParameter.member("node", "Node", "the node to move"),
            new ActionParameter(
                "address",
                "New address",
                ActionParameter.Type.TEXT,
                true,
                List.of(),
                null,
                "its Raft address as host:port, not its HTTP address")),
        p ->
            host.status()
                .map(now -> NodeMoveCheck.target(now, p.getString("node"), p.getString("address")))
                .map(
                    to ->
                        allow(
                            format(
                                "%s counts only at %s", to.getNodeId(), p.getString("address")))),
        p ->
            done(
                host.moveNode(p.getString("node"), p.getString("address")),
                format(
                    "%s was moved to %s; correct its address in the options of all nodes",
                    p.getString("node"), p.getString("address"))));
  }

  private HostAction bootstrap() {
    return new HostAction(
        "bootstrap",
        "Bootstrap cluster",
        "Creates a new, empty cluster. All listed nodes must be running and empty.",
        "node",
        List.of(
            HostAction.optional(
                "without",
                "Nodes to leave out",
                ActionParameter.Type.TEXT,
                "empty nodes that are down and join later, separated by commas")),
        p -> Future.succeededFuture(allow(bootstrapEffect(ids(p, "without")))),
        p ->
            host.bootstrap(ids(p, "without"))
                .map(isNew -> new Report(RuntimeActions.bootstrapped("cluster", isNew), null)));
  }

  private String bootstrapEffect(List<String> without) {
    if (!RegisteredNodes.of(host).isEmpty()) {
      return "nothing changes, because the cluster exists";
    }
    return format(
        "the nodes create a new, empty cluster%s, if all of them are empty",
        without.isEmpty() ? "" : " without " + Words.list(without));
  }

  private HostAction readOnly() {
    Function<JsonObject, String> effect =
        p -> p.getBoolean("enabled") ? "all groups reject writes" : "all groups accept writes";
    return new HostAction(
        "read-only",
        "Read-only mode",
        "Makes all groups reject writes, or accept them again. The mode survives restarts.",
        "node",
        List.of(RuntimeActions.READ_ONLY),
        p -> ofAllGroups(effect.apply(p)),
        p -> done(host.setReadOnly(p.getBoolean("enabled")), effect.apply(p)));
  }

  private HostAction rebuildRegistry() {
    return new HostAction(
        "rebuild-registry",
        "Rebuild registry",
        "Builds the registry from the groups on the nodes, after it has permanently lost its quorum.",
        "node",
        List.of(
            HostAction.optional(
                "lost",
                "Lost nodes",
                ActionParameter.Type.TEXT,
                "the nodes that are permanently down, separated by commas")),
        p ->
            Future.succeededFuture(
                allow(
                    lost(p).isEmpty()
                        ? "the registry is built from all nodes"
                        : format(
                            "the registry is built without %s, and the ids of groups that no other node holds become free",
                            Words.list(lost(p))))),
        p -> done(host.rebuildRegistry(lost(p)), "the registry is available"));
  }

  private static List<String> lost(JsonObject parameters) {
    return ids(parameters, "lost");
  }

  private static List<String> ids(JsonObject parameters, String name) {
    return Arrays.stream(parameters.getString(name, "").split(","))
        .map(String::strip)
        .filter(id -> !id.isEmpty())
        .toList();
  }

  /** Returns why the node must not be stopped after its drain, or null. */
  private Future<String> stopWarning(JsonObject parameters) {
    return StopCheck.of(host, List.of(parameters.getString("node")))
        .map(check -> check.getBoolean("safe") ? null : check.getString("text"));
  }

  /**
   * Returns the action that starts an operation.
   *
   * @param warning called first, because groups whose leadership is moving cannot be judged
   */
  private static HostAction operation(
      String name,
      String title,
      String description,
      List<ActionParameter> parameters,
      Function<DrainOptions, Future<DrainReport>> call,
      Function<JsonObject, Future<String>> warning) {
    return new HostAction(
        name,
        title,
        description,
        "node",
        parameters,
        p ->
            call.apply(options(p).setDryRun(true))
                .compose(plan -> warning.apply(p).map(text -> preview(plan, text))),
        p ->
            warning
                .apply(p)
                .compose(text -> call.apply(options(p)).map(report -> started(report, text))));
  }

  private static DrainOptions options(JsonObject parameters) {
    long count = parameters.getLong("replicaCount", 0L);
    return new DrainOptions()
        .setNodeId(parameters.getString("node"))
        .setReplicaCount((int) Math.max(Integer.MIN_VALUE, Math.min(count, Integer.MAX_VALUE)))
        .setWaitMs(0);
  }

  private static Preview preview(DrainReport plan, String warning) {
    Preview preview = allow(describe(plan, "needs " + steps(plan), warning));
    preview.json().put("remaining", plan.remaining()).put("steps", plan.toJson().getValue("steps"));
    return preview;
  }

  private static Report started(DrainReport report, String warning) {
    String shortfall = Operations.shortfall(report);
    String end = shortfall == null ? "has finished" : "is incomplete";
    return new Report(
        describe(
            report, report.finished() ? end : "has started and needs " + steps(report), warning),
        report.toJson().put("shortfall", shortfall).put("stopWarning", warning));
  }

  private static String describe(DrainReport report, String state, String warning) {
    String shortfall = Operations.shortfall(report);
    return format(
        "%s %s%s%s",
        subject(report),
        state,
        shortfall == null ? "" : "; " + shortfall,
        warning == null ? "" : ". " + warning);
  }

  private static String subject(DrainReport report) {
    return switch (report.kind()) {
      case DRAIN -> "the drain of " + report.nodeId();
      case DECOMMISSION -> "the decommission of " + report.nodeId();
      case REBALANCE -> "the rebalance";
      case REPAIR -> "the repair of " + report.nodeId();
    };
  }

  private static String steps(DrainReport report) {
    if (report.steps().stream().anyMatch(step -> step.from() == null)) {
      return Words.count(report.remaining(), "new replica", "new or moved replicas");
    }
    return report.kind() == DrainReport.Kind.DRAIN
        ? Words.count(report.remaining(), "leadership transfer", "leadership transfers")
        : Words.count(report.remaining(), "replica move", "replica moves");
  }
}
