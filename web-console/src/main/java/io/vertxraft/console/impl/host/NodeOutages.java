package io.vertxraft.console.impl.host;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftHost;
import io.vertxraft.console.impl.host.NodeOutage.End;
import io.vertxraft.impl.host.Absence;
import io.vertxraft.impl.host.HostNotes;
import io.vertxraft.impl.host.ShardRegistry;
import io.vertxraft.impl.host.ShardSet;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.quorum.GroupOverview;
import io.vertxraft.impl.quorum.RegisteredNodes;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps one report for each time that a node was down, however many groups it held. The reporting
 * node takes its own outages from its host's record, and concludes nothing about other nodes from
 * the time in which it was absent. The newest reports are stored in the host's directory. Confined
 * to the console's context.
 */
public final class NodeOutages {
  public static final int REPORTS_MAX = 200;

  private static final String NOTE = "outages";
  private static final int STORED_MAX = 50;
  private static final long STORE_INTERVAL_MS = 10_000;

  /** After a start or a pause, any node may seem to be down until pings are exchanged. */
  private static final long FIRST_CONTACT_MS = 5_000;

  /** After a pause, a node may seem to be up until the queued pings have expired. */
  private static final long STALE_CONTACT_MS = 2_000;

  /** Shorter pauses are common while a process starts on a busy machine. */
  private static final long OWN_OUTAGE_MS_MIN = 2_000;

  /** Null for a host that the application implements. */
  private final HostNotes notes;

  private final RaftHost host;

  /** Newest first. */
  private final Deque<NodeOutage> reports = new ArrayDeque<>();

  private final Map<String, NodeOutage> ongoing = new HashMap<>();

  /** The outages that may or may not have ended while this node was absent. */
  private final Set<NodeOutage> inherited = new HashSet<>();

  /** The nodes that were not seen up since this node's last absence. */
  private final Set<String> unconfirmed = new HashSet<>();

  /** The end of that absence. */
  private long returnedAtMs;

  private Future<Void> loaded;
  private long loadedAtMs;
  private long storedAtMs;
  private Future<Void> stored = Future.succeededFuture();
  private boolean hasNews;

  public NodeOutages(RaftHost host) {
    this.host = host;
    this.notes = host instanceof HostNotes own ? own : null;
  }

  /**
   * Takes a sample. A node has no outage if it has never joined the cluster or had no replica, or
   * while a new store creates its shards. Never fails.
   */
  public Future<Void> see(HostStatus status, long nowMs) {
    if (status.nodes().isEmpty()) {
      // The host is starting or closed.
      return Future.succeededFuture();
    }
    if (loaded == null || loaded.failed()) {
      loadedAtMs = nowMs;
      loaded = notes == null ? Future.succeededFuture() : notes.readNote(NOTE).map(this::load);
    }
    return loaded.andThen(done -> compare(status, nowMs)).otherwiseEmpty();
  }

  private Void load(JsonObject note) {
    for (NodeOutage outage : JsonLists.objects(note.getJsonArray("reports"), NodeOutage::of)) {
      reports.addLast(outage);
      if (outage.isOngoing() && ongoing.putIfAbsent(outage.nodeId(), outage) == null) {
        inherit(outage);
      } else if (outage.isOwn()) {
        returnedAtMs = Math.max(returnedAtMs, outage.untilMs());
      }
    }
    return null;
  }

  private void inherit(NodeOutage outage) {
    outage.interrupt();
    inherited.add(outage);
  }

  private void seeOwnAbsences(HostStatus status) {
    for (Absence absence : Absence.of(status)) {
      if (absence.toMs() > returnedAtMs) {
        returnedAtMs = absence.toMs();
        status.nodes().forEach(node -> unconfirmed.add(node.nodeId()));
        ongoing.values().forEach(this::inherit);
        boolean isLong = absence.toMs() - absence.fromMs() >= OWN_OUTAGE_MS_MIN;
        if (isLong && status.replicaCount() > 0 && !isCreatingStore()) {
          add(NodeOutage.own(status, absence));
        }
      }
    }
  }

  /**
   * Compares this node's own outages with those that its peers have recorded. An outage of all
   * nodes becomes the first report, because it explains those of the nodes that returned later.
   *
   * @param statuses the local host's status, followed by those of the peers that have answered
   */
  public void seeAbsences(List<HostStatus> statuses) {
    Map<String, List<Absence>> absences = new HashMap<>();
    statuses.stream().skip(1).forEach(peer -> absences.put(peer.nodeId(), Absence.of(peer)));
    for (NodeOutage own : reports.stream().filter(at -> at.isOwn() && !at.wasTotal()).toList()) {
      hasNews |= own.seeAbsences(absences, statuses.get(0).nodes().size() - 1);
      if (own.wasTotal()) {
        reports.remove(own);
        add(own);
      }
    }
  }

  private void compare(HostStatus status, long nowMs) {
    seeOwnAbsences(status);
    // The wall clock may have been set back.
    long presentMs = Math.abs(nowMs - returnedAtMs);
    boolean isSettled = presentMs >= FIRST_CONTACT_MS && nowMs - loadedAtMs >= FIRST_CONTACT_MS;
    Map<String, NodeInfo> nodes = new HashMap<>();
    for (NodeInfo node : status.nodes()) {
      nodes.put(node.nodeId(), node);
      String id = node.nodeId();
      if (node.up() && presentMs >= STALE_CONTACT_MS) {
        unconfirmed.remove(id);
      }
      boolean wasHeard = node.contactAgeMs() >= 0;
      boolean isEmpty = wasHeard && node.replicas() == 0;
      if (node.up() || ongoing.containsKey(id) || isEmpty || isCreatingStore()) {
        continue;
      }
      long contactMs = wasHeard ? nowMs - node.contactAgeMs() : loadedAtMs;
      if (wasHeard && !unconfirmed.contains(id)) {
        begin(new NodeOutage(id, node.replicas(), node.leaders(), contactMs));
      } else if (isSettled && RegisteredNodes.of(host).contains(id)) {
        begin(NodeOutage.sinceStart(id, Math.max(contactMs, nowMs - presentMs)));
      }
    }
    if (isSettled) {
      inherited.removeIf(
          outage -> nodes.containsKey(outage.nodeId()) && !nodes.get(outage.nodeId()).up());
    }
    for (NodeOutage outage : List.copyOf(ongoing.values())) {
      NodeInfo node = nodes.get(outage.nodeId());
      if (node == null || node.up()) {
        End seen = node == null ? End.LEFT : End.RETURNED;
        outage.end(inherited.remove(outage) ? End.UNSEEN : seen, nowMs);
        ongoing.remove(outage.nodeId());
        hasNews = true;
      } else if (!inherited.contains(outage)) {
        outage.lasts(nowMs);
      }
    }
    store(nowMs);
  }

  private boolean isCreatingStore() {
    ShardSet store = host instanceof ShardRegistry registry ? registry.recordedShards() : null;
    return store != null && !store.isComplete();
  }

  private void begin(NodeOutage outage) {
    ongoing.put(outage.nodeId(), outage);
    add(outage);
  }

  private void add(NodeOutage outage) {
    hasNews = true;
    reports.addFirst(outage);
    if (reports.size() > REPORTS_MAX) {
      reports.removeLast();
    }
  }

  /** Returns whether a node is down, so that the groups are worth listing. */
  public boolean isOngoing() {
    return !ongoing.isEmpty();
  }

  /** Adds the verdict on the groups to the ongoing outages. */
  public void see(HostPicture picture, long nowMs) {
    GroupOverview.Lost lost = picture.totals().lost();
    int leaderless = picture.own().replicas().get(GroupState.NO_LEADER);
    for (NodeOutage outage : ongoing.values()) {
      if (!inherited.contains(outage)) {
        int missing = lost.silent().contains(outage.nodeId()) ? lost.count() : 0;
        hasNews |=
            outage.see(
                picture.layout().cohorts(), missing, leaderless, picture.groupCount(), nowMs);
      }
    }
    store(nowMs);
  }

  /** A failed write, as on a full disk, is repeated with the next one. */
  private void store(long nowMs) {
    boolean isDue = hasNews || (isOngoing() && nowMs - storedAtMs >= STORE_INTERVAL_MS);
    if (notes != null && loaded.succeeded() && isDue && stored.isComplete()) {
      hasNews = false;
      storedAtMs = nowMs;
      List<JsonObject> newest = ordered().limit(STORED_MAX).map(NodeOutage::stored).toList();
      stored = notes.writeNote(NOTE, JsonObject.of("reports", new JsonArray(newest)));
    }
  }

  private Stream<NodeOutage> ordered() {
    return reports.stream().sorted(Comparator.comparing(outage -> !outage.isOngoing()));
  }

  /** Returns the ongoing outages and then the others, each newest first. */
  public JsonArray toJson(int limit, long nowMs) {
    return new JsonArray(ordered().limit(limit).map(outage -> outage.toJson(nowMs)).toList());
  }
}
