package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.RaftNode;
import io.vertxraft.console.ClusterHealth;
import io.vertxraft.console.impl.cluster.GroupDirectory;
import io.vertxraft.console.impl.cluster.GroupSurvey;
import io.vertxraft.console.impl.explain.GroupSummary;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The groups of the nodes that a process runs by itself, without a host. */
final class ProcessGroups implements GroupSource {
  private final GroupDirectory directory;
  private final GroupSurvey survey;

  ProcessGroups(GroupsConsole console, Supplier<? extends Collection<RaftNode>> nodes) {
    this.directory = new GroupDirectory(console.context().owner(), console.context(), nodes);
    this.survey = new GroupSurvey(directory, console.setup().options());
  }

  private static <T> Future<T> explained(Future<T> listing) {
    return listing.recover(
        cause -> Future.failedFuture("the groups cannot be listed: " + cause.getMessage()));
  }

  @Override
  public Future<RaftNode> member(String groupId) {
    return explained(directory.list())
        .map(listing -> listing.groups().get(groupId))
        .map(known -> known == null ? null : known.node());
  }

  @Override
  public void absent(RoutingContext request, String groupId) {
    Responses.error(request, 404, format("there is no group '%s' in this process", groupId));
  }

  @Override
  public Supplier<Future<JsonObject>> list(RoutingContext request) {
    ListQuery wanted = ListQuery.of(request);
    return () -> explained(survey.take()).map(listing -> page(listing, wanted));
  }

  private static JsonObject page(GroupSurvey.Result listing, ListQuery wanted) {
    Map<ClusterHealth, Integer> counts = new EnumMap<>(ClusterHealth.class);
    for (ClusterHealth health : ClusterHealth.values()) {
      counts.put(health, 0);
    }
    listing.groups().forEach(group -> counts.merge(group.health(), 1, Integer::sum));
    List<GroupSummary> matching =
        listing.groups().stream()
            .filter(summary -> summary.matches(wanted.search()))
            .sorted(wanted.byTrouble() ? GroupSummary.BY_TROUBLE : GroupSummary.BY_NAME)
            .toList();
    JsonArray groups = new JsonArray();
    matching.stream()
        .skip(wanted.offset())
        .limit(wanted.limit())
        .forEach(summary -> groups.add(summary.row()));
    JsonObject counted = new JsonObject();
    counts.forEach((health, count) -> counted.put(health.name(), count));
    return new JsonObject()
        .put("kind", "groups")
        .put("timeMs", listing.timeMs())
        .put("ageMs", listing.ageMs())
        .put("total", listing.groups().size())
        .put("matching", matching.size())
        .put("offset", wanted.offset())
        .put("limit", wanted.limit())
        .put("sort", wanted.byTrouble() ? "trouble" : "name")
        .put("search", wanted.search())
        .put("counts", counted)
        .put("groups", groups);
  }
}
