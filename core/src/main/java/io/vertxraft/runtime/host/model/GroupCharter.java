package io.vertxraft.runtime.host.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.protocol.MembershipEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The facts that the creation of a group fixes. Every replica stores them.
 *
 * @param identity the random creation id, which is also the group's first identity; 0 for a group
 *     that plain nodes have bootstrapped
 * @param founders the initial voters with their incarnations, ordered by id; empty if plain nodes
 *     have bootstrapped the group
 * @param overrides see {@link GroupOptions#getOverrides()}
 */
public record GroupCharter(
    long identity, List<MembershipEntry.Member> founders, JsonObject overrides) {
  /** The charter of a group that plain nodes have bootstrapped. */
  public static final GroupCharter ADOPTED = new GroupCharter(0, List.of(), new JsonObject());

  public GroupCharter {
    founders = List.copyOf(founders);
  }

  public static GroupCharter of(long identity, List<Member> founders, JsonObject overrides) {
    return new GroupCharter(
        identity, founders.stream().map(founder -> voter(founder, 0)).toList(), overrides);
  }

  public static GroupCharter fromJson(JsonObject json) {
    List<MembershipEntry.Member> founders = new ArrayList<>();
    for (Object each : json.getJsonArray("voters")) {
      JsonObject founder = (JsonObject) each;
      founders.add(voter(Roster.address(founder), founder.getLong("incarnation")));
    }
    return new GroupCharter(json.getLong("identity"), founders, json.getJsonObject("overrides"));
  }

  public JsonObject toJson() {
    JsonArray array = new JsonArray();
    for (MembershipEntry.Member founder : founders) {
      array.add(Roster.address(node(founder)).put("incarnation", founder.incarnation()));
    }
    return new JsonObject()
        .put("identity", identity)
        .put("voters", array)
        .put("overrides", overrides);
  }

  private static MembershipEntry.Member voter(Member node, long incarnation) {
    return MembershipEntry.Member.voter(
        node.getNodeId(), incarnation, node.getHost(), node.getPort(), node.getPriority());
  }

  public static Member node(MembershipEntry.Member member) {
    return new Member(member.id(), member.host(), member.port(), member.priority());
  }

  public List<String> founderIds() {
    return founders.stream().map(MembershipEntry.Member::id).toList();
  }

  /** Returns the founder that decides on the creation. */
  public String coordinator() {
    return founders.get(0).id();
  }

  /** Returns a copy that binds a founder to its replica. */
  public GroupCharter with(String founder, long incarnation) {
    return new GroupCharter(
        identity,
        founders.stream()
            .map(each -> each.id().equals(founder) ? each.with(incarnation) : each)
            .toList(),
        overrides);
  }

  /** Returns whether the given replica, and not another one of its node, is a founder. */
  public boolean binds(String nodeId, long incarnation) {
    return founders.stream()
        .anyMatch(each -> each.id().equals(nodeId) && each.incarnation() == incarnation);
  }

  /** Returns the content of the group's first log entry. */
  public MembershipEntry firstEntry() {
    return MembershipEntry.UNKNOWN.founding(identity, founders, MembershipEntry.Ancestry.NONE);
  }

  /** Returns whether a request repeats this creation. Any request fits an adopted group. */
  private boolean isRepeatedBy(GroupOptions request) {
    if (founders.isEmpty()) {
      return true;
    }
    boolean samePlacement =
        request.getReplicas().isEmpty()
            ? request.getReplicaCount() == 0 || request.getReplicaCount() == founders.size()
            : Set.copyOf(request.getReplicas()).equals(Set.copyOf(founderIds()));
    return samePlacement && overrides.equals(request.getOverrides());
  }

  /** Fails with {@code GROUP_EXISTS} unless a request repeats this creation. */
  public void requireRepeatedBy(String groupId, GroupOptions request) {
    if (!isRepeatedBy(request)) {
      throw LifecycleErrors.rejected(
          Rejected.Reason.GROUP_EXISTS,
          format(
              "a group '%s' was created with the replicas %s and the overrides %s: repeat that request, choose another id, or destroy the group",
              groupId, founderIds(), overrides.encode()));
    }
  }
}
