package io.vertxraft.runtime.host.listing;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.impl.event.EventCodes;
import io.vertxraft.impl.quorum.GroupIndex;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.wire.ListingMessages.Changes;
import io.vertxraft.runtime.host.wire.ListingMessages.ChangesSince;
import io.vertxraft.runtime.host.wire.ListingMessages.Resources;
import io.vertxraft.runtime.hosting.ReplicaView;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Serves the rows of the local replicas to {@link ReplicaMirror}s, as pages of the changes since a
 * version. A node that polls therefore receives only what has changed. Confined to the host's
 * context.
 */
public final class ReplicaFeed {
  /** More removals start a new epoch, in which the mirrors fetch everything again. */
  static final int REMOVALS_MAX = 1_000;

  private static final int PAGE_CHARS = 48 * 1024;
  private static final int SLICE = 200;

  /** A version of a replica's row, and the view that it describes; both null after a removal. */
  private record Version(String groupId, long number, ReplicaView view, ReplicaRow row) {}

  private final HostParts parts;
  private final BooleanSupplier stopping;
  private final Map<String, Version> byGroup = new TreeMap<>();
  private final NavigableMap<Long, Version> byNumber = new TreeMap<>();
  private final GroupIndex index = new GroupIndex();

  /** The replicas whose row may be outdated, in the order of their first change. */
  private final Set<String> changed = new LinkedHashSet<>();

  private int readyLeaders;
  private int readyLeadersOfOlderFormat;
  private Map<String, MemberCondition> downNodes = Map.of();
  private boolean wasStopping;
  private long epoch;
  private long latest;

  public ReplicaFeed(HostParts parts, BooleanSupplier stopping) {
    this.stopping = stopping;
    this.parts = parts;
    this.epoch = 1 + parts.scheduler().random(1L << 52);
    parts.replicas().onChange(changed::add);
  }

  public Future<Changes> page(ChangesSince request) {
    return request.isFirst()
        ? groups().map(described -> changesSince(request))
        : Future.succeededFuture(changesSince(request));
  }

  private Changes changesSince(ChangesSince request) {
    long upTo = request.epoch() == epoch ? request.since() : 0;
    List<JsonArray> rows = new ArrayList<>();
    List<String> removed = new ArrayList<>();
    int chars = 0;
    for (Version change : byNumber.tailMap(upTo, false).values()) {
      if (chars >= PAGE_CHARS) {
        break;
      }
      upTo = change.number();
      if (change.row() == null) {
        removed.add(change.groupId());
        chars += change.groupId().length();
      } else {
        JsonArray row = RowCodec.encode(change.row());
        rows.add(row);
        chars +=
            row.stream()
                .mapToInt(field -> field instanceof String text ? text.length() + 3 : 8)
                .sum();
      }
    }
    return new Changes(
        epoch,
        upTo,
        byNumber.higherKey(upTo) != null,
        parts.options().getGroupsMax(),
        Resources.of(
            parts.scheduler().processUse(),
            parts.options().getFreeHeapPercentMin(),
            parts.catalog().room()),
        rows,
        removed);
  }

  /** Returns the local replicas, once the changes up to now are described. */
  public Future<GroupIndex> groups() {
    Map<String, MemberCondition> down = downNodes();
    boolean isStopping = stopping.getAsBoolean();
    if (!down.equals(downNodes) || isStopping != wasStopping) {
      changed.addAll(parts.replicas().all().keySet());
    }
    wasStopping = isStopping;
    downNodes = down;
    Promise<GroupIndex> described = Promise.promise();
    describe(changed.size(), described);
    return described.future();
  }

  /** Returns how many of the described replicas are ready leaders. */
  public int readyLeaders() {
    return readyLeaders;
  }

  /** Returns how many of those support a newer format than they have applied. */
  public int readyLeadersOfOlderFormat() {
    return readyLeadersOfOlderFormat;
  }

  /** Starts a new period of {@link GroupIndex#age}. */
  void age() {
    index.age();
  }

  /** Describes the oldest changes in slices, so that messages are handled in between. */
  private void describe(int due, Promise<GroupIndex> described) {
    Iterator<String> oldestFirst = changed.iterator();
    for (int i = 0; i < Math.min(due, SLICE) && oldestFirst.hasNext(); i++) {
      update(oldestFirst.next());
      oldestFirst.remove();
    }
    if (due > SLICE && !changed.isEmpty()) {
      parts.scheduler().execute(() -> describe(due - SLICE, described));
      return;
    }
    if (byGroup.size() - index.all().size() > REMOVALS_MAX) {
      epoch++;
      byGroup.values().removeIf(version -> version.row() == null);
      byNumber.values().removeIf(version -> version.row() == null);
    }
    described.complete(index);
  }

  /** A node that runs no host sends no pings, so only its groups can tell whether it works. */
  private Map<String, MemberCondition> downNodes() {
    Map<String, MemberCondition> down = new TreeMap<>();
    for (PeerHost peer : parts.liveness().peers()) {
      if (peer.state() == NodeLiveness.State.DOWN) {
        String trouble = parts.endpoint().trouble(peer.nodeId());
        boolean isRefused = trouble != null && EventCodes.isConnectionRefused(trouble);
        // As for a member's farewell: a relay accepts connections for a node that has shut down.
        boolean hasEnded = isRefused || peer.hasEnded();
        down.put(peer.nodeId(), hasEnded ? MemberCondition.DOWN : MemberCondition.UNREACHABLE);
      }
    }
    return down;
  }

  private void update(String groupId) {
    Replica replica = parts.replicas().get(groupId);
    Version old = byGroup.get(groupId);
    if (replica == null && old == null) {
      return;
    }
    ReplicaView view = replica == null ? null : replica.view();
    ReplicaRow row =
        replica == null
            ? null
            : ReplicaRow.of(
                replica, parts.liveness(), parts.nodeId(), view, downNodes, wasStopping);
    boolean isSame = old != null && Objects.equals(old.row(), row);
    if (old != null) {
      byNumber.remove(old.number());
      count(old.view(), -1);
    }
    Version next = new Version(groupId, isSame ? old.number() : ++latest, view, row);
    byGroup.put(groupId, next);
    byNumber.put(next.number(), next);
    count(view, 1);
    index.set(groupId, row == null ? null : row.info());
  }

  private void count(ReplicaView view, int sign) {
    if (view != null && view.ready()) {
      readyLeaders += sign;
      readyLeadersOfOlderFormat += view.hasOlderFormat() ? sign : 0;
    }
  }
}
