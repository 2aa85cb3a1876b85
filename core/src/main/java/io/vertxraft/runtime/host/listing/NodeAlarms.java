package io.vertxraft.runtime.host.listing;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftOptions;
import io.vertxraft.RegistryStatus;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.impl.host.GapText;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.runtime.command.BacklogReport;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.NodeMove;
import io.vertxraft.runtime.host.registry.Registry;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.hosting.ReplicaView;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.spi.Room;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Raises the alarms that concern all groups of a host: one for each node that is down or has other
 * timing, one for all leaderless replicas, one for all diverged ones, one for all backlogs, one for
 * each kind of work that waits in its groups, and those about TLS, disk space and the size of the
 * states. Confined to the host's context.
 */
public final class NodeAlarms {
  private static final Logger LOG = Logs.of(NodeAlarms.class);

  /** A shorter outage, such as a restart, raises no alarm. */
  private static final int DOWN_TIMEOUTS = 20;

  /** An election that takes longer raises an alarm. */
  private static final int LEADERLESS_TIMEOUTS = 10;

  /** The alarms of a leader about work that waits. */
  private static final List<String> OF_LEADERS =
      List.of(RaftAlarm.TASKS_LATE, RaftAlarm.EXPIRY_UNCONFIRMED);

  private final HostParts parts;
  private final Registry registry;
  private final Gaps gaps;

  /** Since when each running replica has been seen without a leader, by group id. */
  private Map<String, Long> leaderlessSince = Map.of();

  /** The first diverged replica of the last tick, or null. */
  private String divergence;

  /** The groups with a backlog at the last tick, or null. */
  private String backlog;

  /** The texts of {@link #OF_LEADERS} at the last tick, by their codes. */
  private final Map<String, String> ofLeaders = new TreeMap<>();

  /** When each raised alarm was logged, by its code and node. */
  private Map<String, Long> logged = Map.of();

  public NodeAlarms(HostParts parts, Registry registry, Gaps gaps) {
    this.gaps = gaps;
    this.registry = registry;
    this.parts = parts;
  }

  public List<RaftAlarm> current(long now) {
    List<RaftAlarm> alarms = new ArrayList<>();
    for (PeerHost peer : parts.liveness().peers()) {
      long ageNanos = now - peer.since();
      if (peer.state() == NodeLiveness.State.OTHER_TIMING) {
        alarms.add(alarm(RaftAlarm.TIMING_DIFFERS, peer, ageNanos, otherTiming(peer)));
      } else if (peer.state() == NodeLiveness.State.DOWN
          && ageNanos >= DOWN_TIMEOUTS * parts.electionTimeoutNanos()) {
        alarms.add(alarm(RaftAlarm.PEER_UNREACHABLE, peer, ageNanos, down(peer)));
      }
    }
    addLocal(alarms, RaftAlarm.NO_LEADER, leaderless(now), now);
    addLocal(alarms, RaftAlarm.STATE_DIVERGED, divergence, now);
    addLocal(alarms, RaftAlarm.CERTIFICATE_EXPIRES, parts.endpoint().certificateTrouble(), now);
    addLocal(alarms, RaftAlarm.CERTIFICATE_TRUST, parts.endpoint().trustTrouble(), now);
    addLocal(alarms, RaftAlarm.TLS_OPTIONAL, parts.endpoint().plainTextWarning(), now);
    addLocal(alarms, RaftAlarm.DUPLICATE_NODE, parts.endpoint().duplicateTrouble(), now);
    addLocal(alarms, RaftAlarm.DISK_FULL, shortage(), now);
    addLocal(alarms, RaftAlarm.STATE_LIMIT, parts.states().alarm(), now);
    addLocal(alarms, RaftAlarm.BACKLOG, backlog, now);
    ofLeaders.forEach((code, text) -> addLocal(alarms, code, text, now));
    addLocal(alarms, RaftAlarm.REGISTRY_UNAVAILABLE, registry.trouble(), now);
    addLocal(alarms, RaftAlarm.DUPLICATE_GROUP, duplicates(), now);
    addLocal(alarms, RaftAlarm.REPLICATION_GAP, gaps(), now);
    return alarms;
  }

  private String gaps() {
    List<RegistryStatus.Gap> avoidable =
        gaps.current().stream().filter(gap -> !GapText.isNote(gap)).toList();
    return avoidable.isEmpty()
        ? null
        : avoidable.stream().map(GapText::problem).collect(Collectors.joining("; "))
            + ". "
            + GapText.remedy(avoidable.get(0));
  }

  private String duplicates() {
    List<String> ids = parts.roster().duplicates();
    return ids.isEmpty()
        ? null
        : LifecycleErrors.duplicated(String.join("' or '", ids)).getMessage();
  }

  private String leaderless(long now) {
    List<String> groups =
        leaderlessSince.entrySet().stream()
            .filter(
                each -> now - each.getValue() >= LEADERLESS_TIMEOUTS * parts.electionTimeoutNanos())
            .map(Map.Entry::getKey)
            .toList();
    return groups.isEmpty()
        ? null
        : format(
            "no leader is known for %s, so writes are unavailable there: start the nodes that are"
                + " down, or see the status of the replica for the cause",
            groups.size() == 1
                ? format("group '%s'", groups.get(0))
                : format("%d groups, such as '%s'", groups.size(), groups.get(0)));
  }

  private void inspectReplicas(long now) {
    divergence = null;
    Map<String, Long> found = new LinkedHashMap<>();
    for (Replica replica : parts.replicas().all().values()) {
      ReplicaView view = replica.view();
      if (divergence == null && view.divergence() != null) {
        divergence = format("in group '%s', %s", replica.groupId(), view.divergence());
      }
      if (view.leaderId() == null && view.state() == NodeState.RUNNING) {
        found.put(replica.groupId(), leaderlessSince.getOrDefault(replica.groupId(), now));
      }
    }
    leaderlessSince = found;
    backlog = backlogs();
    OF_LEADERS.forEach(code -> ofLeaders.put(code, inLedGroups(code)));
  }

  /** Names the first group whose leader here has an alarm, or returns null. */
  private String inLedGroups(String code) {
    String first = null;
    int groups = 0;
    for (Replica replica : parts.replicas().all().values()) {
      NodeRuntime node = replica.view().leads() ? replica.node() : null;
      String text = node == null ? null : node.alarmText(code);
      if (text != null && groups++ == 0) {
        first = format("in group '%s', %s", replica.groupId(), text);
      }
    }
    return groups > 1 ? format("%d groups are affected; %s", groups, first) : first;
  }

  /** Names one group with a backlog, preferably one in which no write succeeds. */
  private String backlogs() {
    String text = null;
    int groups = 0;
    for (Replica replica : parts.replicas().all().values()) {
      NodeRuntime node = replica.view().leads() ? replica.node() : null;
      BacklogReport report = node == null ? null : node.backlog();
      if (report != null && (groups++ == 0 || report.isStalled())) {
        text = format("in group '%s', %s", replica.groupId(), report.alarm());
      }
    }
    return groups > 1 ? format("%d groups have a backlog; %s", groups, text) : text;
  }

  /** The replicas share one storage, so any running one knows what a custom catalogue may not. */
  private String shortage() {
    Room room = parts.catalog().room();
    if (room.low()) {
      return room.reason();
    }
    for (Replica replica : parts.replicas().all().values()) {
      ReplicaView view = replica.view();
      if (view.state() == NodeState.RUNNING) {
        return view.shortage();
      }
    }
    return null;
  }

  private void addLocal(List<RaftAlarm> alarms, String code, String trouble, long now) {
    if (trouble != null) {
      long ageMs = TimeUnit.NANOSECONDS.toMillis(now - logged.getOrDefault(code, now));
      alarms.add(new RaftAlarm().setCode(code).setText(trouble).setAgeMs(ageMs));
    }
  }

  private static RaftAlarm alarm(String code, PeerHost peer, long ageNanos, String text) {
    return new RaftAlarm()
        .setCode(code)
        .setPeerId(peer.nodeId())
        .setAgeMs(TimeUnit.NANOSECONDS.toMillis(ageNanos))
        .setText(text);
  }

  private String down(PeerHost peer) {
    String trouble = parts.endpoint().trouble(peer.nodeId());
    String ifDown = "if it is down, start it, or decommission it if it is lost";
    if (trouble != null) {
      return format("node %s does not answer (%s): %s", peer.nodeId(), trouble, ifDown);
    }
    // The transport cannot tell that a host ignores this one.
    return format(
        "node %s does not answer: %s. If it runs and has no cluster yet, it ignores unlisted nodes: add %s=%s to its option members (nodes of a RaftHost), and restart it",
        peer.nodeId(), ifDown, parts.nodeId(), NodeMove.address(parts.nodes().get(parts.nodeId())));
  }

  private String otherTiming(PeerHost peer) {
    RaftOptions own = parts.options().getGroupDefaults();
    return format(
        "node %s has electionTimeoutMs = %d and clockDriftMaxPercent = %d, but %s has %d and %d, so"
            + " their groups do not quiesce and it does not count for leases: use the same values on all nodes",
        peer.nodeId(),
        peer.electionTimeoutMs(),
        peer.clockDriftMaxPercent(),
        parts.nodeId(),
        own.getElectionTimeoutMs(),
        own.getClockDriftMaxPercent());
  }

  /** Logs each alarm when it is raised and when it is cleared. */
  public void tick(long now) {
    inspectReplicas(now);
    Map<String, Long> raised = new TreeMap<>();
    for (RaftAlarm alarm : current(now)) {
      String name =
          alarm.getCode() + (alarm.getPeerId() == null ? "" : " for " + alarm.getPeerId());
      raised.put(name, logged.getOrDefault(name, now));
      if (!logged.containsKey(name)) {
        log(Logger.Level.WARNING, alarm.getText());
      }
    }
    for (String name : logged.keySet()) {
      if (!raised.containsKey(name)) {
        log(Logger.Level.INFO, "the alarm " + name + " is cleared");
      }
    }
    logged = raised;
  }

  private void log(Logger.Level level, String text) {
    LOG.log(level, () -> format("host '%s': %s", parts.nodeId(), text));
  }
}
