package io.vertxraft;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import java.util.List;
import java.util.Map;

/**
 * A page of {@link RaftHost#listGroups}.
 *
 * @param groups the groups in the requested order
 * @param next the value for {@link GroupFilter#setAfter} that selects the next page; null on the
 *     last
 * @param total the number of groups that match the filter, on all pages
 * @param counts the number of groups in each state that match the filter apart from its states
 * @param unreachable the nodes that did not answer; groups that only they hold are missing
 */
public record GroupPage(
    List<GroupInfo> groups,
    String next,
    int total,
    Map<GroupState, Integer> counts,
    List<String> unreachable) {
  /** Copies the collections. */
  public GroupPage {
    groups = List.copyOf(groups);
    counts = GroupState.withAll(counts);
    unreachable = List.copyOf(unreachable);
  }

  /** Reads the JSON form. */
  public static GroupPage fromJson(JsonObject json) {
    return new GroupPage(
        JsonLists.objects(json.getJsonArray("groups"), GroupInfo::fromJson),
        json.getString("next"),
        json.getInteger("total", 0),
        GroupState.counts(json.getJsonObject("counts")),
        JsonLists.strings(json.getJsonArray("unreachable")));
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    return new JsonObject()
        .put("groups", JsonLists.array(groups, GroupInfo::toJson))
        .put("next", next)
        .put("total", total)
        .put("counts", JsonLists.object(counts))
        .put("unreachable", JsonLists.array(unreachable, id -> id));
  }
}
