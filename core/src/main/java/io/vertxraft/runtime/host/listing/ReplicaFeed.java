package io.vertxraft.runtime.host.listing;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupInfo;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.impl.event.EventCodes;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.runtime.context.ReplicaView;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Serves the rows of the local replicas to {@link ReplicaMirror}s, as pages of the changes since a
 * version. A node that polls therefore receives only what has changed. Confined to the host's
 * context.
 */
public final class ReplicaFeed {
  public static final String KIND = "replicas";

  /** More removals start a new epoch, in which the mirrors fetch everything again. */
  static final int REMOVALS_MAX = 1_000;

  private static final int PAGE_CHARS = 48 * 1024;

  /** A version of a replica's row, and the view that it describes; both null after a removal. */
  private record Version(String groupId, long number, ReplicaView view, ReplicaRow row) {}

  private final HostParts parts;
  private final BooleanSupplier stopping;
  private final Map<String, Version> byGroup = new TreeMap<>();
  private final NavigableMap<Long, Version> byNumber = new TreeMap<>();
  private Map<String, MemberCondition> downNodes = Map.of();
  private boolean wasStopping;
  private long epoch;
  private long latest;

  public ReplicaFeed(HostParts parts, BooleanSupplier stopping) {
    this.stopping = stopping;
    this.parts = parts;
    this.epoch = 1 + parts.scheduler().random(1L << 52);
  }

  public JsonObject page(JsonObject request) {
    if (request.getBoolean("first")) {
      refresh();
    }
    long upTo = request.getLong("epoch") == epoch ? request.getLong("since") : 0;
    JsonArray rows = new JsonArray();
    JsonArray removed = new JsonArray();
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
    return new JsonObject()
        .put("epoch", epoch)
        .put("upTo", upTo)
        .put("more", byNumber.higherKey(upTo) != null)
        .put("groupsMax", parts.options().getGroupsMax())
        .put("rows", rows)
        .put("removed", removed);
  }

  /** Returns the present state of the local replicas, ordered by id. */
  public List<GroupInfo> groups() {
    refresh();
    return byGroup.values().stream()
        .map(Version::row)
        .filter(Objects::nonNull)
        .map(ReplicaRow::info)
        .toList();
  }

  /** Describes the replicas whose view has changed, or all if the state of a node has. */
  private void refresh() {
    Map<String, MemberCondition> down = downNodes();
    boolean isStopping = stopping.getAsBoolean();
    boolean areNodesSame = down.equals(downNodes) && isStopping == wasStopping;
    wasStopping = isStopping;
    downNodes = down;
    int present = 0;
    for (Replica replica : parts.replicas().all().values()) {
      present++;
      Version known = byGroup.get(replica.groupId());
      ReplicaView view = replica.view();
      if (known == null || known.view() != view || !areNodesSame) {
        update(
            replica.groupId(),
            view,
            ReplicaRow.of(replica, parts.nodeId(), view, down, isStopping));
      }
    }
    if (byGroup.size() - present > REMOVALS_MAX) {
      epoch++;
      byGroup.keySet().removeIf(id -> parts.replicas().get(id) == null);
      byNumber.values().removeIf(version -> !byGroup.containsKey(version.groupId()));
    } else if (byGroup.size() > present) {
      for (String id : List.copyOf(byGroup.keySet())) {
        if (byGroup.get(id).row() != null && parts.replicas().get(id) == null) {
          update(id, null, null);
        }
      }
    }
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

  private void update(String groupId, ReplicaView view, ReplicaRow row) {
    Version old = byGroup.get(groupId);
    if (old != null) {
      byNumber.remove(old.number());
    }
    long number = old != null && Objects.equals(old.row(), row) ? old.number() : ++latest;
    Version next = new Version(groupId, number, view, row);
    byGroup.put(groupId, next);
    byNumber.put(number, next);
  }
}
