package io.vertxraft.runtime.host.reconciliation;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.runtime.host.listing.ReplicaMirror;
import io.vertxraft.runtime.host.listing.ReplicaRow;
import io.vertxraft.runtime.host.wire.ListingMessages.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Decides whether the heap and the disk of a node can take a further replica. An instance serves
 * one plan. What a node does not report is not checked.
 *
 * <p>A replica's stored size predicts its disk space, which the plan reserves, but not its heap. A
 * node therefore receives one replica for each share of its heap that is free, and is then measured
 * again. Only a replica that may exceed a share by itself takes several.
 */
public final class Capacity {
  /** The received snapshot, and the next one beside it. */
  private static final int DISK_PER_STORED_BYTE = 2;

  /** The part of a share that is left for the overhead of a state on the heap. */
  private static final int SHARE_SPARE_PERCENT = 20;

  private final Map<String, ReplicaMirror> nodes;
  private final Map<String, Long> loadedSizes = new HashMap<>();
  private final Map<String, Long> diskNeeds = new HashMap<>();
  private final Map<String, Long> diskReserved = new HashMap<>();
  private final Map<String, Long> arriving = new HashMap<>();

  /** Takes the nodes that have answered a census. */
  public Capacity(Map<String, ReplicaMirror> nodes) {
    this.nodes = nodes;
  }

  private long diskNeed(String groupId) {
    return diskNeeds.computeIfAbsent(
        groupId,
        id ->
            nodes.values().stream()
                .map(node -> node.rows().get(id))
                .filter(Objects::nonNull)
                .mapToLong(ReplicaRow::bytes)
                .map(bytes -> DISK_PER_STORED_BYTE * bytes)
                .max()
                .orElse(0));
  }

  /** Counts the disk space of a replica that is to be added to a node. */
  void reserve(String nodeId, String groupId) {
    diskReserved.merge(nodeId, diskNeed(groupId), Long::sum);
  }

  /** Counts a replica that a node is receiving, and that its heap may not include yet. */
  void arrives(String nodeId, String groupId) {
    arriving.merge(nodeId, sharesOf(groupId, resources(nodeId)), Long::sum);
  }

  /**
   * Returns a replica's stored size, or 0 if that exceeds the live heap of the nodes that hold it:
   * then it mostly consists of overwritten values, or of a state on disk.
   */
  private long loadedSize(String groupId) {
    long size = 0;
    for (ReplicaMirror node : nodes.values()) {
      ReplicaRow row = node.rows().get(groupId);
      if (row != null && row.bytes() <= node.resources().heapLive()) {
        size = Math.max(size, row.bytes());
      }
    }
    return size;
  }

  private long sharesOf(String groupId, Resources target) {
    long bytesPerShare = target.heapLow() / 100 * (100 - SHARE_SPARE_PERCENT);
    return bytesPerShare <= 0
        ? 1
        : 1 + loadedSizes.computeIfAbsent(groupId, this::loadedSize) / bytesPerShare;
  }

  private Resources resources(String nodeId) {
    return nodes.containsKey(nodeId) ? nodes.get(nodeId).resources() : Resources.UNKNOWN;
  }

  /** Returns how many replicas a node's heap can receive at the same time. */
  private static long shares(Resources node) {
    if (node.heapLow() <= 0 || node.heapUsed() < 0) {
      return Long.MAX_VALUE;
    }
    long free = (node.heapMax() - node.heapUsed()) / node.heapLow();
    // A young generation fills most of a lightly used heap, which needs no full collection.
    boolean isYoungGarbage =
        node.heapLive() >= 0 && node.heapMax() - node.heapLive() >= 2 * node.heapLow();
    return Math.max(free, isYoungGarbage ? 1 : 0);
  }

  /** Returns whether a node has been measured, and can receive a replica beside those arriving. */
  boolean canReceiveNow(String nodeId, String groupId) {
    Resources node = resources(nodeId);
    return nodes.containsKey(nodeId)
        && shares(node) - arriving.getOrDefault(nodeId, 0L) >= sharesOf(groupId, node);
  }

  boolean lacksHeap(String nodeId, String groupId) {
    Resources node = resources(nodeId);
    return shares(node) < sharesOf(groupId, node);
  }

  /** Returns the nodes that hold a group, if its size demands more than one share of a target. */
  List<String> holdersIfLarge(String targetId, String groupId) {
    return sharesOf(groupId, resources(targetId)) == 1
        ? List.of()
        : nodes.keySet().stream()
            .filter(id -> nodes.get(id).rows().containsKey(groupId))
            .sorted()
            .toList();
  }

  private long diskWith(String nodeId, String groupId) {
    return diskNeed(groupId) + diskReserved.getOrDefault(nodeId, 0L);
  }

  boolean fits(String nodeId, String groupId) {
    Resources node = resources(nodeId);
    return !lacksHeap(nodeId, groupId)
        && (node.diskFree() < 0 || node.diskFree() - diskWith(nodeId, groupId) >= node.diskLow());
  }

  /** Says why a replica does not {@linkplain #fits fit}, with the remedy. */
  String shortage(String nodeId, String groupId) {
    Resources node = resources(nodeId);
    return lacksHeap(nodeId, groupId)
        ? format(
            "%s is short of heap: %d of %d MiB are in use, and %d MiB must be free: add a node, raise its heap limit, or override the check with freeHeapPercentMin=0 or 'raftctl groups move'",
            nodeId,
            mib(node.heapUsed()),
            mib(node.heapMax()),
            mib(node.heapLow() * sharesOf(groupId, node)))
        : format(
            "%s is short of disk space: %d MiB are free, its new replicas need about %d MiB, and %d MiB must stay free: add a node, or free some space",
            nodeId, mib(node.diskFree()), mib(diskWith(nodeId, groupId)), mib(node.diskLow()));
  }

  private static long mib(long bytes) {
    return (bytes + (1 << 20) - 1) >> 20;
  }
}
