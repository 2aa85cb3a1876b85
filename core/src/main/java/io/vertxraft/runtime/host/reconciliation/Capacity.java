package io.vertxraft.runtime.host.reconciliation;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.runtime.host.listing.ReplicaMirror;
import io.vertxraft.runtime.host.listing.ReplicaRow;
import io.vertxraft.runtime.host.wire.ListingMessages.Resources;
import java.util.HashMap;
import java.util.Map;

/**
 * Estimates whether the heap and the disk of a node can take a further replica. An instance serves
 * one plan, and counts the replicas that the plan places. What a node does not report is not
 * checked.
 */
public final class Capacity {
  /** The rest is for the commands, the caches and the collector. */
  private static final int HEAP_PERCENT_MAX = 80;

  /** The heap of a node with small replicas is mostly used by something else. */
  private static final int HEAP_PER_STORED_BYTE_MAX = 10;

  /** The received snapshot, and the next one beside it. */
  private static final int DISK_PER_STORED_BYTE = 2;

  private record Use(long heap, long disk) {
    static final Use NONE = new Use(0, 0);

    Use plus(Use other) {
      return new Use(heap + other.heap, disk + other.disk);
    }
  }

  private final Map<String, ReplicaMirror> nodes;
  private final Map<String, Long> storedBytes = new HashMap<>();
  private final Map<String, Use> needs = new HashMap<>();
  private final Map<String, Use> reserved = new HashMap<>();

  /** Creates an estimate from the nodes that have answered a census. */
  public Capacity(Map<String, ReplicaMirror> nodes) {
    this.nodes = nodes;
    nodes.forEach(
        (id, node) ->
            storedBytes.put(id, node.rows().values().stream().mapToLong(ReplicaRow::bytes).sum()));
  }

  /**
   * A replica needs its share of the live heap, on the node that has the most per stored byte. On
   * the others, the long log of another group may hide its size.
   */
  private Use need(String groupId) {
    long bytes = 0;
    double heapPerByte = 0;
    for (Map.Entry<String, ReplicaMirror> node : nodes.entrySet()) {
      ReplicaRow row = node.getValue().rows().get(groupId);
      double live = (double) node.getValue().resources().heapLive();
      if (row != null && row.bytes() > 0) {
        bytes = Math.max(bytes, row.bytes());
        heapPerByte = Math.max(heapPerByte, live / storedBytes.get(node.getKey()));
      }
    }
    heapPerByte = Math.min(heapPerByte, HEAP_PER_STORED_BYTE_MAX);
    return new Use((long) (heapPerByte * bytes), DISK_PER_STORED_BYTE * bytes);
  }

  /** Counts a replica that is being added to a node. */
  void reserve(String nodeId, String groupId) {
    reserved.merge(nodeId, needs.computeIfAbsent(groupId, this::need), Use::plus);
  }

  private Resources resources(String nodeId) {
    return nodes.containsKey(nodeId) ? nodes.get(nodeId).resources() : Resources.UNKNOWN;
  }

  private Use with(String nodeId, String groupId) {
    return needs.computeIfAbsent(groupId, this::need).plus(reserved.getOrDefault(nodeId, Use.NONE));
  }

  private static boolean lacksHeap(Resources node, Use added) {
    return node.heapMax() > 0
        && node.heapLive() + added.heap() > node.heapMax() / 100 * HEAP_PERCENT_MAX;
  }

  private static boolean lacksDisk(Resources node, Use added) {
    return node.diskFree() >= 0 && node.diskFree() - added.disk() < node.diskLow();
  }

  boolean fits(String nodeId, String groupId) {
    Use added = with(nodeId, groupId);
    return !lacksHeap(resources(nodeId), added) && !lacksDisk(resources(nodeId), added);
  }

  /** Says why a replica does not {@linkplain #fits fit}, with the remedy. */
  String shortage(String nodeId, String groupId) {
    Resources node = resources(nodeId);
    Use added = with(nodeId, groupId);
    return lacksHeap(node, added)
        ? format(
            "%s is short of heap: %d of %d MiB are in use, its new replicas need about %d MiB, and %d %% must stay free: add a node, or raise the heap limit; if the rest is garbage, run 'jcmd PID GC.run' there",
            nodeId,
            mib(node.heapLive()),
            mib(node.heapMax()),
            mib(added.heap()),
            100 - HEAP_PERCENT_MAX)
        : format(
            "%s is short of disk space: %d MiB are free, its new replicas need about %d MiB, and %d MiB must stay free: add a node, or free some space",
            nodeId, mib(node.diskFree()), mib(added.disk()), mib(node.diskLow()));
  }

  private static long mib(long bytes) {
    return (bytes + (1 << 20) - 1) >> 20;
  }
}
