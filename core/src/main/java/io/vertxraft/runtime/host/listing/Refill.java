package io.vertxraft.runtime.host.listing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.GroupInfo;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.ReplicaRecord;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.registry.Registry;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.hosting.ReplicaView;
import io.vertxraft.runtime.node.Attributes;
import io.vertxraft.spi.RaftScheduler;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps a host whose directory is empty or an older copy from being ready until it counts in the
 * groups that list it as a voter, and in the registry. Only the other nodes know those groups, so
 * it asks them. The loss is stored, and a restart does not end the wait. Confined to the host's
 * context.
 *
 * <p>After an empty start, it also waits for nodes that may be partitioned from it. Those that are
 * known to be down delay readiness only briefly, because the first node of a new cluster may have
 * to be ready before the next is started. The check continues until all nodes have answered.
 */
public final class Refill {
  private static final Logger LOG = Logs.of(Refill.class);
  private static final String SECTION = "refill";
  private static final String PENDING = "pending";
  private static final int SILENCE_TIMEOUTS = 3;
  private static final int CHECKS_PER_TIMEOUT = 4;

  private final HostParts parts;
  private final Registry registry;
  private final GroupCensus census;
  private final Attributes attributes;
  private long startedAt;

  /** Null while no check is in progress. */
  private RaftScheduler.Timer timer;

  private boolean isClosed;

  /** Whether the host has started empty, and has not been ready in its cluster since. */
  private boolean awaitsSilent;

  /** The silent nodes, once nothing else is awaited. */
  private List<String> silent = List.of();

  public Refill(HostParts parts, Registry registry, GroupCensus census, Attributes attributes) {
    this.registry = registry;
    this.parts = parts;
    this.census = census;
    this.attributes = attributes;
  }

  /** Starts, once the replica table is filled. */
  public void start() {
    boolean isEmpty =
        !parts.roster().exists()
            && !parts.cluster().isRestored()
            && !parts.replicas().hasHistory()
            && !parts.liveness().peers().isEmpty();
    awaitsSilent = isEmpty || isPending();
    if (awaitsSilent) {
      begin();
    }
    parts.replicas().onLoss(this::begin);
  }

  private boolean isPending() {
    return parts.stored().get(SECTION).getBoolean(PENDING, false);
  }

  private void begin() {
    if (isClosed || (timer != null && silent.isEmpty())) {
      return;
    }
    silent = List.of();
    startedAt = parts.scheduler().nanoTime();
    report("it is asking the other nodes for its groups");
    if (timer == null) {
      checkLater();
    }
  }

  /** Publishes why the host is not ready, or null. */
  private void report(String reason) {
    attributes.put(OwnAttributes.REFILLING, reason);
    // A host that is ready alone must ask again after a restart.
    boolean isPending = reason != null || (awaitsSilent && !parts.roster().exists());
    if (isPending != isPending()) {
      store(isPending);
    }
  }

  public void close() {
    isClosed = true;
    if (timer != null) {
      timer.cancel();
    }
  }

  private void checkLater() {
    timer =
        parts.scheduler().schedule(parts.electionTimeoutNanos() / CHECKS_PER_TIMEOUT, this::check);
  }

  private void check() {
    if (!silent.isEmpty() && silent.stream().allMatch(this::isStillSilent)) {
      checkLater();
      return;
    }
    // A node that is still opening its replicas does not know their members.
    List<String> opening = parts.liveness().restartingPeers();
    registry
        .listsThisNode()
        .onSuccess(listed -> census.take().onSuccess(all -> judge(all, opening, listed)));
  }

  private boolean isStillSilent(String nodeId) {
    PeerHost peer = parts.liveness().peer(nodeId);
    return peer != null && peer.state() == NodeLiveness.State.DOWN;
  }

  private void judge(GroupCensus.Result all, List<String> opening, boolean isInRegistry) {
    if (isClosed) {
      return;
    }
    String reason = reason(all, opening);
    if (reason == null && isInRegistry && !counts(Roster.REGISTRY)) {
      reason = "it lacks data, and does not count yet in the registry";
    }
    boolean isOver =
        reason == null && all.unreachable().stream().allMatch(parts.endpoint()::isOlder);
    awaitsSilent &= !isOver && (reason != null || !parts.roster().exists());
    report(reason);
    silent = reason == null ? all.unreachable() : List.of();
    if (isOver) {
      timer = null;
    } else {
      checkLater();
    }
  }

  /** Returns why the host is not ready, or null. */
  private String reason(GroupCensus.Result all, List<String> opening) {
    List<GroupInfo> owed =
        all.groups().stream().filter(group -> expects(group) && !counts(group.groupId())).toList();
    if (!owed.isEmpty()) {
      return format(
          "it lacks data, and does not count yet in %s '%s'",
          owed.size() == 1 ? "group" : owed.size() + " groups, such as", owed.get(0).groupId());
    }
    boolean isEarly =
        awaitsSilent
            && parts.scheduler().nanoTime() - startedAt
                < SILENCE_TIMEOUTS * parts.electionTimeoutNanos();
    List<String> awaited = new ArrayList<>(opening);
    all.unreachable().stream()
        .filter(id -> isEarly || parts.liveness().isUp(id))
        .forEach(awaited::add);
    if (!awaited.isEmpty()) {
      return format("it may lack data, and waits for the groups of %s", awaited.get(0));
    }
    List<String> partitioned = all.unreachable().stream().filter(this::mayBePartitioned).toList();
    // Every group that tolerates a failure has a further voter, but only a peer knows all nodes.
    int tolerated = all.answered().size() > 1 ? 1 : 0;
    if (awaitsSilent && partitioned.size() > tolerated) {
      return format(
          "it may lack data, and waits for the groups of %s: start or connect these nodes, or decommission them",
          String.join(", ", partitioned));
    }
    return parts.options().getGroupDefaults().getBootstrap() == Bootstrap.NEVER
            && !parts.roster().exists()
            && all.groups().isEmpty()
        ? "it is empty, and waits for its cluster or for `raftctl bootstrap`"
        : null;
  }

  private boolean mayBePartitioned(String nodeId) {
    return parts.endpoint().mayBePartitioned(nodeId)
        && !parts.endpoint().isOlder(nodeId)
        && (!parts.roster().isComplete() || parts.roster().state(nodeId) == Roster.State.ACTIVE);
  }

  /** The target of a move is not expected, because its group has all its voters meanwhile. */
  private boolean expects(GroupInfo group) {
    if (group.voters().isEmpty()) {
      // No replica that answers knows the members.
      return parts.replicas().get(group.groupId()) != null;
    }
    List<String> wanted = group.quorum().nextVoters();
    return group.voters().contains(parts.nodeId())
        || (wanted.contains(parts.nodeId()) && group.voters().size() < wanted.size());
  }

  /** A new replica that has failed or is stopped does not count, so a rollout must wait for it. */
  private boolean counts(String groupId) {
    Replica replica = parts.replicas().get(groupId);
    if (replica == null || replica.view().isBehind()) {
      return false;
    }
    ReplicaView view = replica.view();
    MembershipEntry committed = view.committed();
    return replica.record().stage() != ReplicaRecord.Stage.JOINER
        || (committed.isKnown()
            && committed.counts(parts.nodeId(), view.incarnation())
            && committed.configuration().outgoing().isEmpty());
  }

  private void store(boolean isPending) {
    parts
        .stored()
        .put(SECTION, isPending ? JsonObject.of(PENDING, true) : new JsonObject())
        .onFailure(
            cause ->
                LOG.log(
                    Logger.Level.WARNING,
                    () -> parts.nodeId() + " cannot store the state of its refill",
                    cause));
  }
}
