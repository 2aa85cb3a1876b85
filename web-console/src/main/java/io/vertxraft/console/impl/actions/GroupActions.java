package io.vertxraft.console.impl.actions;

import static io.vertxraft.console.impl.actions.HostAction.allow;
import static io.vertxraft.console.impl.actions.HostAction.done;
import static io.vertxraft.console.impl.actions.HostAction.optional;
import static io.vertxraft.console.impl.actions.HostAction.refuse;
import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupOptions;
import io.vertxraft.GroupPage;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.console.ActionParameter;
import io.vertxraft.console.impl.actions.ActionRuns.Preview;
import io.vertxraft.impl.host.ReplicaCounts;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.Observation;
import io.vertxraft.impl.quorum.QuorumVerdict;
import io.vertxraft.impl.quorum.RegisteredNodes;
import io.vertxraft.impl.quorum.StatusPoll;
import io.vertxraft.impl.quorum.Tally;
import io.vertxraft.impl.text.Words;
import java.util.Arrays;
import java.util.List;

/** The actions that create, stop, start, move and destroy a host's groups. */
final class GroupActions {
  private static final ActionParameter GROUP =
      new ActionParameter(
          "group",
          "Group",
          ActionParameter.Type.TEXT,
          true,
          List.of(),
          null,
          "the group's id: letters, digits, dots, hyphens and underscores");

  private static final ActionParameter NODE =
      optional(
          "node",
          "Node",
          ActionParameter.Type.MEMBER,
          "the replica's node, which must be the one that serves this console");

  private final RaftHost host;
  private final long silentAfterMs;

  GroupActions(RaftHost host, long silentAfterMs) {
    this.host = host;
    this.silentAfterMs = silentAfterMs;
  }

  List<HostAction> all() {
    return List.of(create(), stop(), start(), move(), setReplicaCount(), destroy());
  }

  private static String id(JsonObject parameters) {
    return parameters.getString("group");
  }

  private HostAction create() {
    return new HostAction(
        "create-group",
        "Create group",
        "Creates a group on the given nodes, or on those with the fewest replicas.",
        "group",
        List.of(
            GROUP,
            optional(
                "replicas", "Nodes", ActionParameter.Type.TEXT, "node ids, separated by commas"),
            optional(
                "replicaCount",
                "Number of replicas",
                ActionParameter.Type.NUMBER,
                "used instead of a list of nodes"),
            optional(
                "overrides",
                "Options",
                ActionParameter.Type.TEXT,
                "a JSON object of the Raft options that differ from the host's")),
        this::previewCreate,
        p -> done(host.createGroup(id(p), options(p)), format("group %s was created", id(p))));
  }

  private static GroupOptions options(JsonObject parameters) {
    JsonObject json = new JsonObject();
    String replicas = parameters.getString("replicas", "");
    if (!replicas.isBlank()) {
      json.put(
          "replicas",
          new JsonArray(Arrays.stream(replicas.split(",")).map(String::strip).toList()));
    }
    if (parameters.containsKey("replicaCount")) {
      json.put("replicaCount", parameters.getValue("replicaCount"));
    }
    try {
      json.put("overrides", new JsonObject(parameters.getString("overrides", "{}")));
    } catch (DecodeException e) {
      throw new IllegalArgumentException(
          "overrides is not a JSON object: use one like {\"snapshots\": {\"entries\": 5000}}", e);
    }
    return new GroupOptions(json).validate();
  }

  private Future<Preview> previewCreate(JsonObject parameters) {
    String id = id(parameters);
    GroupOptions options = options(parameters);
    RaftHostOptions defaults = host.options();
    defaults.forGroup(
        id,
        defaults.getNodes().stream()
            .filter(node -> node.getNodeId().equals(host.nodeId()))
            .toList(),
        options);
    return host.status()
        .compose(
            status -> {
              requireCluster(status);
              List<String> down =
                  options.getReplicas().stream().filter(nodeId -> !isUp(status, nodeId)).toList();
              if (2 * down.size() >= options.getReplicas().size()) {
                down.forEach(nodeId -> requireUp(status, nodeId));
              }
              return find(id, false).map(page -> allow(describeCreate(id, options, page)));
            });
  }

  /** A creation would wait without limit for the bootstrap of the cluster. */
  private void requireCluster(HostStatus status) {
    for (RaftAlarm alarm : status.alarms()) {
      if (alarm.getCode().equals(RaftAlarm.REGISTRY_UNAVAILABLE)
          && host.options().getGroupDefaults().getBootstrap() == Bootstrap.NEVER
          && RegisteredNodes.of(host).isEmpty()) {
        throw new IllegalArgumentException(alarm.getText());
      }
    }
  }

  private static String describeCreate(String id, GroupOptions options, GroupPage found) {
    if (!found.groups().isEmpty()) {
      return format(
          "group %s exists on %s: a request identical to its first completes its creation, and any other is refused",
          id, Words.list(found.groups().get(0).voters()));
    }
    return format(
        "group %s is created on %s",
        id,
        options.getReplicas().isEmpty()
            ? "the nodes with the fewest replicas"
            : Words.list(options.getReplicas()));
  }

  private static boolean isUp(HostStatus status, String nodeId) {
    return status.nodes().stream()
        .filter(known -> known.nodeId().equals(nodeId))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    format("there is no node '%s': 'raftctl nodes' lists the nodes", nodeId)))
        .up();
  }

  private static void requireUp(HostStatus status, String nodeId) {
    if (!isUp(status, nodeId)) {
      throw new IllegalArgumentException(
          format("%s is down: start it or choose another node", nodeId));
    }
  }

  private Future<GroupPage> find(String id, boolean local) {
    return host.listGroups(new GroupFilter().setGroupId(id).setLocal(local));
  }

  private Future<GroupInfo> existing(String id) {
    return find(id, false)
        .map(
            page -> {
              if (page.groups().isEmpty()) {
                throw new IllegalArgumentException(
                    page.unreachable().isEmpty()
                        ? format("there is no group '%s': 'raftctl groups' lists the groups", id)
                        : format(
                            "no node that answers has group '%s': start %s",
                            id, Words.list(page.unreachable())));
              }
              return page.groups().get(0);
            });
  }

  /** Returns the local replica as it sees its group. */
  private Future<GroupInfo> local(JsonObject parameters) {
    String self = host.nodeId();
    String named = parameters.getString("node", self);
    if (!named.equals(self)) {
      throw new IllegalArgumentException(
          format(
              "this is the console of %s: use the console of %s to stop or start its replicas",
              self, named));
    }
    String id = id(parameters);
    return find(id, true)
        .compose(
            page ->
                page.groups().isEmpty()
                    ? existing(id)
                        .map(
                            group -> {
                              throw new IllegalArgumentException(
                                  format(
                                      "%s has no replica of group %s: use the console of one of %s",
                                      self, id, Words.list(group.voters())));
                            })
                    : Future.succeededFuture(page.groups().get(0)));
  }

  private HostAction stop() {
    return new HostAction(
        "stop-replica",
        "Stop replica",
        "Stops this node's replica of a group. It keeps its data and remains a member.",
        "group",
        List.of(
            GROUP,
            NODE,
            optional(
                "force",
                "Allow loss of quorum",
                ActionParameter.Type.FLAG,
                "stop it even if the other replicas are no quorum")),
        p -> local(p).compose(replica -> previewStop(replica, p.getBoolean("force", false))),
        p ->
            done(
                host.stopReplica(id(p)),
                format("the replica of %s on %s was stopped", id(p), host.nodeId())));
  }

  private Future<Preview> previewStop(GroupInfo replica, boolean force) {
    String stops = format("the replica of %s on %s stops", replica.groupId(), host.nodeId());
    RaftNode node = host.replica(replica.groupId());
    if (node == null) {
      return Future.succeededFuture(allow(stops + "; it is not running now"));
    }
    return node.status()
        .compose(own -> StatusPoll.of(node, own, silentAfterMs / 2))
        .map(seen -> judgeStop(replica.groupId(), seen, stops, force));
  }

  private Preview judgeStop(String groupId, List<Observation> seen, String stops, boolean force) {
    String self = host.nodeId();
    QuorumVerdict verdict =
        QuorumVerdict.of(self, seen, silentAfterMs, follower -> MemberCondition.UP);
    // The leader's last contact with a replica that has just stopped still looks recent.
    List<String> gone =
        seen.stream()
            .filter(one -> !one.fresh() || one.nodeId().equals(self))
            .map(Observation::nodeId)
            .toList();
    Tally left = verdict.without(gone).tally();
    String figures =
        format(
            "%d of %d voters remain, and %d are required",
            left.up(), left.voters(), left.required());
    return force || left.isQuorum() || !verdict.voters().voters().contains(self)
        ? allow(stops + "; " + figures)
        : refuse(
            format(
                "group %s would be unavailable (%s): restore its other replicas first, or force the stop",
                groupId, figures));
  }

  private HostAction start() {
    return new HostAction(
        "start-replica",
        "Start replica",
        "Starts this node's stopped or failed replica of a group.",
        "group",
        List.of(GROUP, NODE),
        p ->
            local(p)
                .map(
                    replica ->
                        allow(
                            format(
                                "the replica of %s on %s %s",
                                id(p),
                                host.nodeId(),
                                replica.state() == GroupState.STOPPED
                                        || replica.state() == GroupState.FAILED
                                    ? "starts"
                                    : "is already running"))),
        p ->
            done(
                host.startReplica(id(p)),
                format("the replica of %s on %s is running", id(p), host.nodeId())));
  }

  private HostAction move() {
    return new HostAction(
        "move-replica",
        "Move replica",
        "Moves a group's replica to another node. The group stays available.",
        "group",
        List.of(
            GROUP,
            ActionParameter.member("from", "From", "the node that has the replica"),
            ActionParameter.member("to", "To", "a node that has no replica of the group")),
        this::previewMove,
        p -> {
          String from = p.getString("from");
          String to = p.getString("to");
          return done(
              host.moveReplica(id(p), from, to),
              format("the replica of %s has moved from %s to %s", id(p), from, to));
        });
  }

  private Future<Preview> previewMove(JsonObject parameters) {
    String id = id(parameters);
    String from = parameters.getString("from");
    String to = parameters.getString("to");
    return host.status()
        .compose(
            status -> {
              requireUp(status, to);
              return existing(id);
            })
        .map(
            group -> {
              if (!group.voters().contains(from) && !group.learners().contains(from)) {
                return refuse(
                    format(
                        "%s has no replica of group %s: choose one of %s",
                        from, id, Words.list(group.voters())));
              }
              // A learner, or a voter during a change, may be left from an interrupted move.
              if (from.equals(to) || (group.voters().contains(to) && !group.quorum().changing())) {
                return refuse(
                    format("%s already has a replica of group %s: choose another node", to, id));
              }
              return allow(
                  format(
                      "%s copies group %s and replaces %s, which then deletes its replica",
                      to, id, from));
            });
  }

  private HostAction setReplicaCount() {
    String count = "replicaCount";
    return new HostAction(
        "set-replica-count",
        "Set number of replicas",
        "Records how many voters a group should have. A rebalance adds the missing replicas; with replaceAfterMs set, the cluster adds them by itself after that time.",
        "group",
        List.of(
            GROUP,
            new ActionParameter(
                count,
                "Number of replicas",
                ActionParameter.Type.NUMBER,
                true,
                List.of(),
                null,
                "1 to 9; a lower number removes no replica")),
        p -> {
          int wanted = ReplicaCounts.require(p.getLong(count));
          return existing(id(p))
              .map(
                  group ->
                      allow(
                          format(
                              "group %s, which has %d voters, is expected to have %d",
                              id(p), group.voters().size(), wanted)));
        },
        p ->
            done(
                host.setReplicaCount(id(p), ReplicaCounts.require(p.getLong(count))),
                format("group %s is expected to have %d voters", id(p), p.getLong(count))));
  }

  private HostAction destroy() {
    return new HostAction(
        "destroy-group",
        "Destroy group",
        "Deletes a group and all its data on every node. This cannot be undone.",
        "group",
        List.of(
            GROUP,
            new ActionParameter(
                "confirm",
                "Confirmation",
                ActionParameter.Type.TEXT,
                true,
                List.of(),
                null,
                "type the group's id to confirm"),
            optional(
                "force",
                "Without its quorum",
                ActionParameter.Type.FLAG,
                "confirms that the group is not working on unreachable nodes"),
            optional(
                "node",
                "Node",
                ActionParameter.Type.TEXT,
                "if several groups have this id, a node of the one to destroy by force")),
        p ->
            describeDestroy(p)
                .map(
                    text ->
                        id(p).equals(p.getString("confirm"))
                            ? allow(text)
                            : refuse(
                                format("the confirmation is not the group's id: type %s", id(p)))),
        p ->
            done(
                p.getBoolean("force", false)
                    ? host.forceDestroyGroup(id(p), p.getString("node"))
                    : host.destroyGroup(id(p)),
                format("group %s was destroyed", id(p))));
  }

  private Future<String> describeDestroy(JsonObject parameters) {
    String id = id(parameters);
    String node = parameters.getString("node");
    if (parameters.getBoolean("force", false)) {
      return Future.succeededFuture(
          format(
              "%s and all its data are deleted permanently, also on nodes that return later",
              node == null
                  ? "group " + id
                  : format("the group %s that has a replica on %s", id, node)));
    }
    if (node != null) {
      throw new IllegalArgumentException(
          format(
              "node is '%s', but only a forced destruction takes a node: remove it, or add force",
              node));
    }
    return existing(id)
        .map(
            group ->
                format(
                    "group %s and all its data on %s are deleted permanently",
                    id, Words.list(group.voters())));
  }
}
