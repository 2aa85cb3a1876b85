package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupPage;
import io.vertxraft.GroupState;
import io.vertxraft.RaftHost;
import io.vertxraft.console.impl.host.GroupRows;
import io.vertxraft.console.impl.host.HostSurvey;
import io.vertxraft.console.impl.text.WrongParameter;
import io.vertxraft.impl.text.Words;
import java.util.Arrays;
import java.util.Locale;

/**
 * A request for a page of a host's group list.
 *
 * @param filter selects the page and the {@code offset} groups before it
 */
record HostListQuery(ListQuery common, GroupFilter filter) {
  /**
   * Reads the query parameters.
   *
   * @throws WrongParameter if one is invalid
   */
  static HostListQuery of(RoutingContext request) {
    ListQuery common = ListQuery.of(request);
    if (common.offset() + common.limit() > GroupFilter.LIMIT_MAX) {
      throw new WrongParameter(
          "offset",
          format(
              "offset=%d and limit=%d reach beyond %d groups: page with 'after'",
              common.offset(), common.limit(), GroupFilter.LIMIT_MAX));
    }
    GroupFilter filter =
        new GroupFilter()
            .setIdContains(common.search().isEmpty() ? null : common.search())
            .setWorstFirst(common.byTrouble())
            .setLimit((int) common.offset() + common.limit())
            .setNodeId(text(request, "node"))
            .setLeaderId(text(request, "leader"))
            .setReadOnly(flag(request, "readOnly"))
            .setFragile(flag(request, "fragile"))
            .setAfter(text(request, "after"));
    QueryParameters.list(request, "state").stream()
        .map(HostListQuery::state)
        .distinct()
        .forEach(filter::addState);
    return new HostListQuery(common, filter);
  }

  private static String text(RoutingContext request, String name) {
    return QueryParameters.has(request, name) ? request.request().getParam(name) : null;
  }

  private static boolean flag(RoutingContext request, String name) {
    String text = text(request, name);
    if (text != null && !text.equals("true") && !text.equals("false")) {
      throw new WrongParameter(
          name, format("%s is '%s': it must be true or false", name, Words.plain(text)));
    }
    return "true".equals(text);
  }

  private static GroupState state(String name) {
    try {
      return GroupState.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
    } catch (IllegalArgumentException e) {
      throw new WrongParameter(
          "state",
          format(
              "state is '%s': it must be one of %s",
              Words.plain(name),
              Words.list(Arrays.stream(GroupState.values()).map(Enum::name).toList())));
    }
  }

  /** Returns the response, which has the fields of the list of plain nodes and more. */
  JsonObject toJson(HostSurvey.Timed<HostSurvey.Listing> taken, RaftHost host) {
    GroupPage page = taken.value().page();
    JsonArray rows = new JsonArray();
    page.groups().stream()
        .skip(common.offset())
        .forEach(one -> rows.add(GroupRows.row(one, host, taken.value().layout())));
    return GroupRows.counts(page)
        .put("kind", "groups")
        .put("seenFrom", host.nodeId())
        .put("timeMs", taken.timeMs())
        .put("ageMs", taken.ageMs())
        .put("matching", page.total())
        .put("offset", common.offset())
        .put("limit", common.limit())
        .put("sort", common.byTrouble() ? "trouble" : "name")
        .put("search", common.search())
        .put("next", page.next())
        .put("groups", rows);
  }
}
