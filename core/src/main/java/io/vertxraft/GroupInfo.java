package io.vertxraft;

import static java.util.stream.Collectors.toMap;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One group in a {@link GroupPage}, as its leader sees it, or otherwise its most advanced replica.
 *
 * @param groupId the group's id
 * @param state the worst condition that applies
 * @param leaderId the leader, or null
 * @param term the current term
 * @param voters the ids of the voters
 * @param learners the ids of the learners
 * @param commitIndex the commit index, which may lag while the group is active
 * @param detail the reason for a state other than active or quiescent, or null
 * @param inSync the voters that have answered, follow the leader and keep up with it, including the
 *     leader; empty if no leader has answered or the members are changing. In a {@linkplain
 *     GroupFilter#isLocal() local} listing, a follower knows only of itself
 * @param quorum the facts that decide whether the group is available
 */
public record GroupInfo(
    String groupId,
    GroupState state,
    String leaderId,
    long term,
    List<String> voters,
    List<String> learners,
    long commitIndex,
    String detail,
    List<String> inSync,
    Quorum quorum) {
  /** Copies the collections. A null quorum is derived from the voters that are in sync. */
  public GroupInfo {
    voters = List.copyOf(voters);
    learners = List.copyOf(learners);
    inSync = List.copyOf(inSync);
    if (quorum == null) {
      Map<String, String> up = inSync.stream().distinct().collect(toMap(id -> id, id -> "UP"));
      quorum =
          new Quorum(
              List.of(voters),
              voters,
              up,
              state == GroupState.MOVING,
              true,
              false,
              List.of(),
              List.of());
    }
  }

  /** Creates a group whose quorum is derived from the voters that are in sync. */
  public GroupInfo(
      String groupId,
      GroupState state,
      String leaderId,
      long term,
      List<String> voters,
      List<String> learners,
      long commitIndex,
      String detail,
      List<String> inSync) {
    this(groupId, state, leaderId, term, voters, learners, commitIndex, detail, inSync, null);
  }

  /** Creates a group of which no voter is known to be in sync. */
  public GroupInfo(
      String groupId,
      GroupState state,
      String leaderId,
      long term,
      List<String> voters,
      List<String> learners,
      long commitIndex,
      String detail) {
    this(groupId, state, leaderId, term, voters, learners, commitIndex, detail, List.of());
  }

  /** Reads the JSON form. */
  public static GroupInfo fromJson(JsonObject json) {
    return new GroupInfo(
        json.getString("groupId"),
        GroupState.valueOf(json.getString("state")),
        json.getString("leaderId"),
        json.getLong("term", 0L),
        JsonLists.strings(json.getJsonArray("voters")),
        JsonLists.strings(json.getJsonArray("learners")),
        json.getLong("commitIndex", 0L),
        json.getString("detail"),
        JsonLists.strings(json.getJsonArray("inSync")),
        json.getJsonObject("quorum") == null
            ? null
            : Quorum.fromJson(json.getJsonObject("quorum")));
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    return new JsonObject()
        .put("groupId", groupId)
        .put("state", state.name())
        .put("leaderId", leaderId)
        .put("term", term)
        .put("voters", JsonLists.array(voters, id -> id))
        .put("learners", JsonLists.array(learners, id -> id))
        .put("commitIndex", commitIndex)
        .put("detail", detail)
        .put("inSync", JsonLists.array(inSync, id -> id))
        .put("quorum", quorum.toJson());
  }

  /**
   * The facts that decide whether a group is available.
   *
   * @param voterSets the sets of which a quorum needs a majority; several during a change
   * @param nextVoters the voters once pending changes and recoveries have finished
   * @param conditions the condition of each member of which it is known, such as {@code UP}, {@code
   *     BEHIND} or {@code DOWN}. Only a voter that is {@code UP} counts for the quorum
   * @param changing whether a membership change is in progress
   * @param leaderReady whether the leader has applied an entry of its term
   * @param readOnly whether the group is in {@linkplain RaftNode#setReadOnly read-only mode}
   * @param stuck the members whose state machine has failed, but that still replicate
   * @param ineligible the voters that may not become the leader
   */
  public record Quorum(
      List<List<String>> voterSets,
      List<String> nextVoters,
      Map<String, String> conditions,
      boolean changing,
      boolean leaderReady,
      boolean readOnly,
      List<String> stuck,
      List<String> ineligible) {
    /** Copies the collections. Unknown voters are one empty set. */
    public Quorum {
      voterSets =
          voterSets.isEmpty() ? List.of(List.of()) : voterSets.stream().map(List::copyOf).toList();
      nextVoters = List.copyOf(nextVoters);
      stuck = List.copyOf(stuck);
      ineligible = List.copyOf(ineligible);
      conditions = Collections.unmodifiableMap(new TreeMap<>(conditions));
    }

    /** Reads the JSON form. */
    public static Quorum fromJson(JsonObject json) {
      return new Quorum(
          json.getJsonArray("voterSets", new JsonArray()).stream()
              .map(set -> JsonLists.strings((JsonArray) set))
              .toList(),
          JsonLists.strings(json.getJsonArray("nextVoters")),
          JsonLists.texts(json.getJsonObject("conditions")),
          json.getBoolean("changing", false),
          json.getBoolean("leaderReady", false),
          json.getBoolean("readOnly", false),
          JsonLists.strings(json.getJsonArray("stuck")),
          JsonLists.strings(json.getJsonArray("ineligible")));
    }

    /** Returns the JSON form. */
    public JsonObject toJson() {
      return new JsonObject()
          .put("voterSets", JsonLists.array(voterSets, set -> JsonLists.array(set, id -> id)))
          .put("nextVoters", JsonLists.array(nextVoters, id -> id))
          .put("conditions", JsonLists.object(conditions))
          .put("changing", changing)
          .put("leaderReady", leaderReady)
          .put("readOnly", readOnly)
          .put("stuck", JsonLists.array(stuck, id -> id))
          .put("ineligible", JsonLists.array(ineligible, id -> id));
    }
  }
}
