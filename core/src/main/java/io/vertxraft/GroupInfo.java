package io.vertxraft;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import java.util.List;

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
    List<String> inSync) {
  /** Copies the collections. */
  public GroupInfo {
    voters = List.copyOf(voters);
    learners = List.copyOf(learners);
    inSync = List.copyOf(inSync);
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
        JsonLists.strings(json.getJsonArray("inSync")));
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
        .put("inSync", JsonLists.array(inSync, id -> id));
  }
}
