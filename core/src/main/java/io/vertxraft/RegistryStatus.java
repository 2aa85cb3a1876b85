package io.vertxraft;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import java.util.ArrayList;
import java.util.List;

/**
 * What one replica of a cluster's registry knows; see {@link HostStatus#registry()}.
 *
 * @param voters the nodes that hold the registry
 * @param leaderId its leader, or null if this replica knows none
 * @param gaps how the groups differ from what the registry records, worst first. Only the leader
 *     reports them, as of its last periodic check; a new leader reports none until its first
 */
public record RegistryStatus(List<String> voters, String leaderId, List<Gap> gaps) {
  /** Copies the collections. */
  public RegistryStatus {
    voters = List.copyOf(voters);
    gaps = List.copyOf(gaps);
  }

  /** Reads the JSON form, without the kinds of gaps that only a later release knows. */
  public static RegistryStatus fromJson(JsonObject json) {
    List<Gap> gaps = new ArrayList<>();
    JsonObject byKind = json.getJsonObject("gaps", new JsonObject());
    for (Kind kind : Kind.values()) {
      JsonObject gap = byKind.getJsonObject(kind.name());
      if (gap != null) {
        gaps.add(
            new Gap(kind, gap.getInteger("count"), JsonLists.strings(gap.getJsonArray("first"))));
      }
    }
    return new RegistryStatus(
        JsonLists.strings(json.getJsonArray("voters")), json.getString("leaderId"), gaps);
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    JsonObject byKind = new JsonObject();
    for (Gap gap : gaps) {
      byKind.put(
          gap.kind().name(),
          JsonObject.of("count", gap.count(), "first", JsonLists.array(gap.first(), id -> id)));
    }
    return new JsonObject()
        .put("voters", JsonLists.array(voters, id -> id))
        .put("leaderId", leaderId)
        .put("gaps", byKind);
  }

  /** Returns the number of groups that have a kind of gap. */
  public int count(Kind kind) {
    return gaps.stream().filter(gap -> gap.kind() == kind).mapToInt(Gap::count).sum();
  }

  /** The ways in which a group can differ from the record, worst first. */
  public enum Kind {
    /** It is a shard of the cluster's store, and does not exist. */
    MISSING_SHARD,
    /** It has fewer voters than {@linkplain RaftHost#setReplicaCount are recorded}. */
    FEW_REPLICAS,
    /** The loss of one zone would cost it its quorum, which a rebalance can change. */
    ONE_ZONE,
    /** Likewise, but the cluster has no node in a better zone. This raises no alarm. */
    FEW_ZONES,
    /**
     * It has one voter, as recorded, although the cluster could hold three. This raises no alarm.
     */
    SINGLE_COPY
  }

  /**
   * The groups that differ from the record in one way.
   *
   * @param kind how they differ
   * @param count their number
   * @param first the first few ids
   */
  public record Gap(Kind kind, int count, List<String> first) {
    /** Copies the list. */
    public Gap {
      first = List.copyOf(first);
    }
  }
}
