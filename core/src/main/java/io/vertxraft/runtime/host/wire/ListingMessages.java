package io.vertxraft.runtime.host.wire;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainReport;
import io.vertxraft.HostStatus;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.quorum.GroupOverview;
import io.vertxraft.runtime.host.model.NodeMove;
import io.vertxraft.spi.ProcessUse;
import io.vertxraft.spi.Room;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** The messages by which hosts compare their lists of nodes, leaders and replicas. */
public final class ListingMessages {
  private ListingMessages() {}

  /**
   * A host's node list.
   *
   * @param nodes those that are up, each in the form of {@link io.vertxraft.Member#parse}
   * @param moves the stated addresses
   */
  public record LiveNodes(List<String> nodes, List<NodeMove> moves) {

    static LiveNodes fromJson(JsonObject json) {
      return new LiveNodes(JsonLists.strings(json.getJsonArray("nodes")), decodeMoves(json));
    }

    JsonObject toJson() {
      return encodeMoves(moves).put("nodes", new JsonArray(nodes));
    }
  }

  static JsonObject encodeMoves(List<NodeMove> moves) {
    return moves.isEmpty()
        ? new JsonObject()
        : JsonObject.of("moves", JsonLists.array(moves, NodeMove::toJson));
  }

  static List<NodeMove> decodeMoves(JsonObject json) {
    return JsonLists.objects(json.getJsonArray("moves"), NodeMove::fromJson);
  }

  /**
   * The groups in which the sender follows the receiver, within a range of their keys.
   *
   * @param isPartial whether the sender is opening or closing its replicas
   */
  public record Followed(long first, long last, boolean isPartial, List<Long> keys) {

    static Followed fromJson(JsonObject json) {
      return new Followed(
          json.getLong("first"),
          json.getLong("last"),
          json.getBoolean("partial", false),
          readKeys(json));
    }

    JsonObject toJson() {
      return new JsonObject()
          .put("first", first)
          .put("last", last)
          .put("partial", isPartial)
          .put("keys", new JsonArray(keys));
    }
  }

  /** The keys of a {@link Followed} whose groups the receiver does not lead. */
  public record NotLed(List<Long> keys) {

    static NotLed fromJson(JsonObject json) {
      return new NotLed(readKeys(json));
    }

    JsonObject toJson() {
      return JsonObject.of("keys", new JsonArray(keys));
    }
  }

  /**
   * Asks for the changes of a node's replicas after a version.
   *
   * @param epoch in another epoch, the node sends everything
   * @param isFirst whether this begins a fetch, which must include all changes up to now
   */
  public record ChangesSince(long epoch, long since, boolean isFirst) {

    static ChangesSince fromJson(JsonObject json) {
      return new ChangesSince(
          json.getLong("epoch"), json.getLong("since"), json.getBoolean("first"));
    }

    JsonObject toJson() {
      return new JsonObject().put("epoch", epoch).put("since", since).put("first", isFirst);
    }
  }

  /**
   * A node's heap and disk space, in bytes; -1 if unknown.
   *
   * @param heapUsed includes garbage
   * @param heapLive what the latest garbage collection has left
   * @param heapLow the free heap that each arriving replica needs; 0 if the node wants no check
   * @param diskLow the disk space that must stay free
   */
  public record Resources(
      long heapUsed, long heapLive, long heapMax, long heapLow, long diskFree, long diskLow) {
    public static final Resources UNKNOWN = new Resources(-1, -1, -1, 0, -1, -1);

    public static Resources of(ProcessUse use, int freeHeapPercentMin, Room room) {
      return new Resources(
          use.heapUsedBytes(),
          use.heapLiveBytes(),
          use.heapMaxBytes(),
          use.heapMaxBytes() / 100 * freeHeapPercentMin,
          room.usableBytes() == Long.MAX_VALUE ? -1 : room.usableBytes(),
          room.lowBytes());
    }

    static Resources fromJson(JsonObject json) {
      long heapLive = json.getLong("heapLive", -1L);
      long heapMax = json.getLong("heapMax", -1L);
      return new Resources(
          json.getLong("heapUsed", heapLive),
          heapLive,
          heapMax,
          json.getLong("heapLow", heapMax / 100 * RaftHostOptions.DEFAULT_FREE_HEAP_PERCENT_MIN),
          json.getLong("diskFree", -1L),
          json.getLong("diskLow", -1L));
    }

    JsonObject toJson() {
      return new JsonObject()
          .put("heapUsed", heapUsed)
          .put("heapLive", heapLive)
          .put("heapMax", heapMax)
          .put("heapLow", heapLow)
          .put("diskFree", diskFree)
          .put("diskLow", diskLow);
    }
  }

  /**
   * A page of the changes of a node's replicas.
   *
   * @param rows in the compact form of {@code RowCodec}
   * @param removed group ids
   */
  public record Changes(
      long epoch,
      long upTo,
      boolean hasMore,
      int groupsMax,
      Resources resources,
      List<JsonArray> rows,
      List<String> removed) {

    static Changes fromJson(JsonObject json) {
      return new Changes(
          json.getLong("epoch"),
          json.getLong("upTo"),
          json.getBoolean("more", false),
          json.getInteger("groupsMax"),
          Resources.fromJson(json),
          json.getJsonArray("rows").stream().map(JsonArray.class::cast).toList(),
          JsonLists.strings(json.getJsonArray("removed")));
    }

    JsonObject toJson() {
      return resources
          .toJson()
          .put("epoch", epoch)
          .put("upTo", upTo)
          .put("more", hasMore)
          .put("groupsMax", groupsMax)
          .put("rows", new JsonArray(rows))
          .put("removed", new JsonArray(removed));
    }
  }

  /** Repairs have a field of their own, because earlier releases fail on an unknown operation. */
  static JsonObject encodeStatus(HostStatus status) {
    Map<Boolean, List<DrainReport>> byRepair =
        status.operations().stream()
            .collect(Collectors.partitioningBy(one -> one.kind() == DrainReport.Kind.REPAIR));
    return status
        .toJson()
        .put("operations", JsonLists.array(byRepair.get(false), DrainReport::toJson))
        .put("repairs", JsonLists.array(byRepair.get(true), DrainReport::toJson));
  }

  static HostStatus decodeStatus(JsonObject json) {
    JsonArray operations = json.getJsonArray("operations", new JsonArray()).copy();
    return HostStatus.fromJson(
        json.put("operations", operations.addAll(json.getJsonArray("repairs", new JsonArray()))));
  }

  static JsonObject encodeLost(GroupOverview.Lost lost) {
    return JsonObject.of(
        "count",
        lost.count(),
        "first",
        new JsonArray(lost.first()),
        "silent",
        new JsonArray(lost.silent().stream().sorted().toList()));
  }

  static GroupOverview.Lost decodeLost(JsonObject json) {
    return new GroupOverview.Lost(
        JsonLists.strings(json.getJsonArray("first")),
        json.getInteger("count", 0),
        Set.copyOf(JsonLists.strings(json.getJsonArray("silent"))));
  }

  private static List<Long> readKeys(JsonObject json) {
    return JsonLists.numbers(Objects.requireNonNull(json.getJsonArray("keys"), "keys"));
  }
}
