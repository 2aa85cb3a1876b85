package io.vertxraft.console.impl.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainReport;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RegistryStatus.Gap;
import io.vertxraft.RegistryStatus.Kind;
import io.vertxraft.console.ClusterHealth;
import io.vertxraft.console.impl.explain.BannerText;
import io.vertxraft.console.impl.text.Conditions;
import io.vertxraft.impl.host.GapText;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.quorum.QuorumVerdict.State;
import io.vertxraft.impl.quorum.QuorumVerdict.Writes;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Puts the verdict on a cluster into words, in the form of a group's banner. */
final class ClusterBanner {
  private static final int NAMES_MAX = 5;

  /** The operations that move all replicas off their node. */
  private static final Set<DrainReport.Kind> EMPTYING =
      Set.of(DrainReport.Kind.REPAIR, DrainReport.Kind.DECOMMISSION);

  private final HostPicture picture;
  private final GroupTotals totals;
  private final List<NodeInfo> down;

  /** The nodes that are up and have not listed their groups, such as plain nodes. */
  private final List<NodeInfo> unlisted;

  private final List<Gap> gaps;
  private final boolean lacksRegistry;
  private final State state;

  ClusterBanner(HostPicture picture) {
    this.picture = picture;
    this.totals = picture.totals();
    this.down = nodes(node -> !node.up());
    this.unlisted =
        nodes(node -> node.up() && picture.groups().unreachable().contains(node.nodeId()));
    this.gaps = picture.registry().gaps().stream().filter(gap -> !GapText.isNote(gap)).toList();
    this.lacksRegistry = raisedBy(RaftAlarm.REGISTRY_UNAVAILABLE).isPresent();
    State judged =
        totals.state() == State.HEALTHY && !problems().isEmpty() ? State.DEGRADED : totals.state();
    this.state = bootstrapAdvice().isPresent() ? State.WAITING : judged;
  }

  /** Returns what the console's own node advises while it awaits the creation of its cluster. */
  private Optional<String> bootstrapAdvice() {
    return Optional.ofNullable(picture.own().bootstrapAdvice());
  }

  /** Returns why this node has no registry, such as an incomplete restore. */
  private Optional<String> registryObstacle() {
    return picture.own().alarms().stream()
        .filter(alarm -> RaftAlarm.REGISTRY_UNAVAILABLE.equals(alarm.getCode()))
        .map(alarm -> format("The registry is unavailable: %s.", alarm.getText()))
        .findFirst();
  }

  /** Returns a node that has raised the alarm. */
  private Optional<String> raisedBy(String code) {
    return picture.statuses().stream()
        .filter(status -> status.alarms().stream().anyMatch(alarm -> code.equals(alarm.getCode())))
        .map(HostStatus::nodeId)
        .findFirst();
  }

  /** Quotes the alarm of the first node that has raised it. */
  private Optional<String> firstReport(String code) {
    return picture.statuses().stream()
        .flatMap(
            status ->
                status.alarms().stream()
                    .filter(alarm -> code.equals(alarm.getCode()))
                    .map(alarm -> status.nodeId() + " reports: " + Words.plain(alarm.getText())))
        .findFirst();
  }

  private List<NodeInfo> nodes(Predicate<NodeInfo> test) {
    return picture.own().nodes().stream().filter(test).toList();
  }

  private List<String> problems() {
    List<String> problems = new ArrayList<>();
    raisedBy(RaftAlarm.DUPLICATE_NODE)
        .ifPresent(id -> problems.add(id + " is ignored by peers that know it at another address"));
    List<String> others = new ArrayList<>(ids(node -> !node.up()));
    picture
        .layout()
        .lostZones()
        .forEach(
            (zone, ids) -> {
              problems.add(format("zone %s is down (%s)", Words.plain(zone), names(ids)));
              others.removeAll(ids);
            });
    name(problems, others, " is down", " are down");
    name(
        problems,
        unlisted.stream().map(NodeInfo::nodeId).toList(),
        " does not answer as a host",
        " do not answer as hosts");
    name(
        problems,
        picture.statuses().stream().filter(HostStatus::stopping).map(HostStatus::nodeId).toList(),
        " is shutting down",
        " are shutting down");
    if (totals.lost().count() > 0) {
      problems.add(
          Words.count(totals.lost().count(), "group has", "groups have")
              + (totals.lost().silent().isEmpty()
                  ? " no replica left"
                  : " no replica on a node that answers")
              + " ("
              + lostGroups()
              + ")");
    }
    count(problems, GroupState.FAILED, "has a failed replica", "have a failed replica");
    count(problems, GroupState.NO_LEADER, "has no leader", "have no leader");
    count(problems, GroupState.DEGRADED, "is degraded", "are degraded");
    count(problems, GroupState.STOPPED, "is stopped", "are stopped");
    if (totals.missingShards() > 0 && !namesMissingShards()) {
      problems.add(
          Words.count(totals.missingShards(), "shard is", "shards are")
              + " missing from the store");
    }
    gaps.forEach(gap -> problems.add(GapText.problem(gap)));
    if (lacksRegistry) {
      problems.add(
          picture.registry().leaderId() == null
              ? "the registry is unavailable"
              : "not every node can use the registry");
    }
    for (String code : List.of(RaftAlarm.BACKLOG, RaftAlarm.STATE_LIMIT)) {
      firstReport(code).ifPresent(problems::add);
    }
    if (problems.isEmpty() && totals.worstId() != null) {
      problems.add(format("group %s is not in sync yet", totals.worstId()));
    }
    return problems;
  }

  private String lostGroups() {
    return Operations.someOf(totals.lost().first(), totals.lost().count());
  }

  private boolean namesMissingShards() {
    return picture.registry().count(Kind.MISSING_SHARD) > 0;
  }

  private static void name(List<String> problems, List<String> nodes, String one, String many) {
    if (!nodes.isEmpty()) {
      problems.add(names(nodes) + (nodes.size() == 1 ? one : many));
    }
  }

  private static String names(List<String> nodes) {
    return nodes.size() > NAMES_MAX ? nodes.size() + " nodes" : Words.list(nodes);
  }

  private void count(List<String> problems, GroupState counted, String one, String many) {
    int count = picture.groups().counts().get(counted);
    if (count > 0) {
      problems.add(Words.count(count, "group " + one, "groups " + many));
    }
  }

  private String cause() {
    if (bootstrapAdvice().isPresent()) {
      List<String> facts = new ArrayList<>(List.of("no cluster has been created"));
      name(facts, ids(node -> !node.up()), " is down", " are down");
      return String.join("; ", facts);
    }
    return state == State.HEALTHY
        ? format(
            "%s on %s",
            Words.count(GroupRows.total(picture.groups()), "group", "groups"),
            Words.count(picture.own().nodes().size(), "node", "nodes"))
        : String.join("; ", problems());
  }

  String headline() {
    List<String> parts = new ArrayList<>(List.of(cause()));
    if (totals.count(Writes.READ_ONLY) > 0) {
      parts.add(
          Words.count(totals.count(Writes.READ_ONLY), "group is", "groups are") + " read-only");
    }
    int pending = picture.finalizationsPending();
    if (pending > 0) {
      parts.add(
          format("the upgrade of %s awaits finalization", Words.count(pending, "group", "groups")));
    }
    return String.join("; ", parts);
  }

  ClusterHealth health() {
    return BannerText.healthOf(state);
  }

  private String effect() {
    int total = picture.groupCount();
    List<String> sentences = new ArrayList<>();
    share(sentences, Writes.UNAVAILABLE, total, "cannot be read or written");
    share(sentences, Writes.UNKNOWN, total, "cannot be judged from " + picture.own().nodeId());
    share(sentences, Writes.READ_ONLY, total, "can be read, but not written");
    raisedBy(RaftAlarm.BACKLOG)
        .ifPresent(id -> sentences.add("Writes to groups with a backlog wait, or are rejected."));
    raisedBy(RaftAlarm.STATE_LIMIT).ifPresent(id -> sentences.add(BannerText.NEAR_STATE_LIMIT));
    if (sentences.isEmpty() && total > 0) {
      sentences.add(
          !picture.groups().unreachable().isEmpty()
              ? "Every group of the nodes that answer can be read and written."
              : "Every group can be read and written.");
    }
    totals
        .faultTolerance()
        .ifPresent(
            spare ->
                sentences.add(
                    spare == 0
                        ? "One more node failure can lose a quorum."
                        : Words.count(spare, "more node", "more nodes") + " may fail."));
    notes().forEach(note -> sentences.add(note + "."));
    return String.join(" ", sentences);
  }

  /** Returns the conditions that are no faults. */
  private List<String> notes() {
    List<String> notes = new ArrayList<>();
    Predicate<NodeInfo> drains = node -> node.draining() && !node.decommissioning();
    name(notes, ids(drains.and(node -> picture.leaders(node) == 0)), " is drained", " are drained");
    for (NodeInfo node : nodes(drains.and(node -> node.up() && picture.leaders(node) > 0))) {
      notes.add(
          format(
              "%s is draining, and still leads %s",
              node.nodeId(), Words.count(picture.leaders(node), "group", "groups")));
    }
    for (Gap gap : picture.registry().gaps()) {
      if (GapText.isNote(gap)) {
        String opening =
            gap.kind() == Kind.FEW_ZONES ? "With the present nodes, " : "As recorded, ";
        notes.add(opening + GapText.problem(gap));
      }
    }
    return notes;
  }

  private List<String> ids(Predicate<NodeInfo> test) {
    return nodes(test).stream().map(NodeInfo::nodeId).toList();
  }

  private void share(List<String> sentences, Writes answer, int total, String predicate) {
    if (totals.count(answer) > 0) {
      sentences.add(
          format(
              "%,d of %s %s.",
              totals.count(answer), Words.count(total, "group", "groups"), predicate));
    }
  }

  private String nextStep() {
    MemberVerdict culprit = totals.culprit();
    int missing = totals.missingShards();
    Optional<String> ignored = raisedBy(RaftAlarm.DUPLICATE_NODE);
    if (ignored.isPresent()) {
      return format(
          "Stop this process if it is a copy. If it has moved, run 'raftctl nodes move %s HOST:PORT' on another node.",
          ignored.get());
    } else if (bootstrapAdvice().isPresent()) {
      return BannerText.sentence(bootstrapAdvice().get());
    } else if (missing > 0 && missing == totals.count(Writes.UNAVAILABLE)) {
      return namesMissingShards()
          ? GapText.remedy(gaps.get(0))
          : registryObstacle()
              .orElse(
                  "Wait until a new store has its shards. Otherwise restore the missing ones with 'raftctl groups restore'.");
    } else if (!down.isEmpty()) {
      return afterNodeFailure();
    } else if (!unlisted.isEmpty()) {
      return format("Check that %s runs as a host, and retry.", unlisted.get(0).nodeId());
    } else if (totals.lost().count() > 0) {
      return format(
          "No node holds %s. Bring back a directory that does, or restore a backup. To discard a group, run 'raftctl groups destroy %s --confirm %2$s --force'.",
          lostGroups(), totals.worstId());
    } else if (!gaps.isEmpty() && culprit == null) {
      String remedy = GapText.remedy(gaps.get(0));
      return namesMissingShards() ? remedy : unlessStarted(remedy);
    } else if (culprit != null) {
      String remedy =
          culprit.condition() == MemberCondition.DOWN
              ? format("Start its replica on %s, or move it.", culprit.nodeId())
              : Conditions.remedy(culprit, culprit.nodeId(), state == State.DEGRADED);
      String step = format("Group %s: %s", totals.worstId(), remedy);
      // The learner of a move has no replica at first.
      return culprit.voter() ? step : unlessStarted(step);
    } else if (state == State.DEGRADED && raisedBy(RaftAlarm.BACKLOG).isPresent()) {
      return BannerText.REDUCE_BACKLOG;
    } else if (state != State.HEALTHY) {
      return state == State.ELECTING
          ? BannerText.AWAIT_ELECTION
          : "See the warnings and the groups.";
    }
    return advice();
  }

  private String afterNodeFailure() {
    List<String> places =
        down.stream()
            .limit(NAMES_MAX)
            .map(node -> node.nodeId() + " at " + node.address())
            .toList();
    String start = format("Start %s, or check the network.", Words.list(places));
    if (state == State.QUORUM_LOST) {
      return start
          + " Empty no data directory. If a majority is lost for good, follow \"Quorum loss\" in the manual.";
    }
    List<String> needed = ids(node -> !node.up() && picture.replicasOnDown(node) > 0);
    if (needed.isEmpty()) {
      return format(
          "No group has a replica on %s. Decommission a node that will not return, or start it and rebalance.",
          Words.list(ids(node -> !node.up())));
    }
    List<DrainReport> movers =
        unfinished(one -> EMPTYING.contains(one.kind()) && needed.contains(one.nodeId()));
    if (movers.isEmpty()) {
      return start + " Decommission a node that is lost.";
    }
    boolean isSufficient =
        needed.stream().allMatch(id -> movers.stream().anyMatch(one -> one.nodeId().equals(id)))
            && movers.stream().allMatch(one -> Operations.pauseReason(one) == null);
    return isSufficient ? await(movers) : await(movers) + " " + start;
  }

  private List<DrainReport> unfinished(Predicate<DrainReport> test) {
    return picture.operations().stream().filter(one -> !one.finished()).filter(test).toList();
  }

  /** Names the first of some operations that is paused, or else the first of all. */
  private static String await(List<DrainReport> operations) {
    for (DrainReport one : operations) {
      String pause = Operations.pauseReason(one);
      if (pause != null) {
        return format("The %s is paused: %s.", Operations.nameOf(one), Words.plain(pause));
      }
    }
    return format("Wait for the %s to finish.", Operations.nameOf(operations.get(0)));
  }

  /** Returns a remedy that moves or adds replicas, unless an operation is doing so already. */
  private String unlessStarted(String remedy) {
    List<DrainReport> movers = unfinished(one -> one.kind() != DrainReport.Kind.DRAIN);
    return movers.isEmpty() ? remedy : await(movers);
  }

  /** Returns what would improve a healthy cluster, or null. */
  private String advice() {
    if (totals.count(Writes.READ_ONLY) > 0) {
      return BannerText.END_READ_ONLY;
    }
    for (Gap gap : picture.registry().gaps()) {
      if (gap.kind() == Kind.SINGLE_COPY) {
        return unlessStarted(GapText.remedy(gap));
      }
    }
    List<String> underused = new ArrayList<>();
    name(underused, picture.layout().underused(), " holds", " hold");
    return underused.isEmpty()
        ? null
        : unlessStarted(
            underused.get(0)
                + " far fewer replicas than other nodes. Run 'raftctl nodes rebalance'.");
  }

  JsonObject toJson() {
    // A failed replica does not recover by itself, and is critical on its group's banner too.
    boolean isCritical =
        totals.count(Writes.UNAVAILABLE) > 0
            || picture.groups().counts().get(GroupState.FAILED) > 0;
    return new BannerText(
            state,
            health(),
            headline(),
            isCritical,
            cause(),
            totals.worstWrites(),
            effect(),
            nextStep())
        .toJson();
  }

  /** Returns the figures behind the banner. */
  JsonObject availability() {
    return new JsonObject()
        .put("writable", totals.count(Writes.AVAILABLE))
        .put("readOnly", totals.count(Writes.READ_ONLY))
        .put("unavailable", totals.count(Writes.UNAVAILABLE))
        .put("unknown", totals.count(Writes.UNKNOWN))
        .put(
            "faultTolerance",
            totals.faultTolerance().isPresent() ? totals.faultTolerance().getAsInt() : null);
  }
}
