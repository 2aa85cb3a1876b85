package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.RaftNode;
import io.vertxraft.console.AccessRole;
import io.vertxraft.console.ClusterHealth;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.impl.cluster.GroupDirectory;
import io.vertxraft.console.impl.cluster.GroupDirectory.Known;
import io.vertxraft.console.impl.cluster.GroupDirectory.Listing;
import io.vertxraft.console.impl.cluster.GroupSurvey;
import io.vertxraft.console.impl.explain.GroupSummary;
import io.vertxraft.console.impl.text.Versions;
import io.vertxraft.console.impl.text.WrongParameter;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.text.Words;
import java.nio.file.Path;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A multi-group console. Each group's console is created on first use and kept in an LRU cache of
 * {@code groupsOpenMax} entries. Confined to its context, except for the router.
 */
public final class GroupsConsole implements RaftConsole {
  private static final int LIMIT_DEFAULT = 50;
  private static final int LIMIT_MAX = 200;
  private static final int SEARCH_CHARS_MAX = 100;

  private final ConsoleSetup setup;
  private final Context context;
  private final GroupDirectory directory;
  private final GroupSurvey survey;
  private final Router router;
  private final OpenGroups open;
  private volatile boolean closed;

  public GroupsConsole(
      Vertx vertx, Supplier<? extends Collection<RaftNode>> nodes, ConsoleSetup setup) {
    this.open = new OpenGroups(vertx, setup);
    this.setup = setup;
    this.context = Contexts.longLived(vertx);
    this.directory = new GroupDirectory(vertx, context, nodes);
    this.survey = new GroupSurvey(directory, setup.options());
    this.router = new GroupsRoutes(vertx, this).router();
  }

  @Override
  public Router router() {
    return router;
  }

  ConsoleSetup setup() {
    return setup;
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public Future<Buffer> bundle(String reason) {
    return Future.failedFuture(
        "a bundle covers one group: request groups/{groupId}/api/v1/diagnostics.zip, or"
            + " create a console for that group");
  }

  @Override
  public Future<Void> writeBundle(Path file, String reason) {
    return bundle(reason).mapEmpty();
  }

  @Override
  public Future<Void> close() {
    closed = true;
    return onContext(open::close);
  }

  private <T> Future<T> onContext(Supplier<Future<T>> call) {
    Promise<T> promise = Promise.promise();
    context.runOnContext(v -> call.get().onComplete(promise));
    return CallerFutures.bind(promise.future());
  }

  /** Returns the number of open group consoles, for tests. */
  public Future<Integer> openCount() {
    return onContext(() -> Future.succeededFuture(open.size()));
  }

  JsonObject capabilities(RoutingContext request) {
    return new JsonObject()
        .put("apiVersion", 1)
        .put("kind", "groups")
        .put("access", setup.security().toJson(request, null))
        .put(
            "readOnly",
            !setup.hasActions() || !setup.security().caller(request).has(AccessRole.ADMIN))
        .put("actions", new JsonArray())
        .put("endpoints", JsonArray.of("capabilities", "groups"))
        .put("versions", Versions.toJson())
        .put("limits", setup.options().toJson());
  }

  /** Delivers a group's router on the request's context. */
  void withGroup(RoutingContext request, String groupId, Consumer<Router> taker) {
    Context own = request.vertx().getOrCreateContext();
    onContext(() -> directory.list().map(listing -> mountOf(listing, groupId)))
        .onComplete(
            done ->
                own.runOnContext(
                    v -> {
                      if (done.failed()) {
                        GroupsRoutes.resume(request);
                        unavailable(request, done.cause());
                      } else if (done.result() == null) {
                        GroupsRoutes.resume(request);
                        Responses.error(
                            request,
                            404,
                            format("there is no group '%s' in this process", Words.plain(groupId)));
                      } else {
                        taker.accept(done.result());
                      }
                    }));
  }

  private static void unavailable(RoutingContext request, Throwable cause) {
    Responses.error(
        request, 503, "the groups cannot be listed: " + Words.plain(cause.getMessage()));
  }

  private Router mountOf(Listing listing, String groupId) {
    Known known = listing.groups().get(groupId);
    return open.mountOf(groupId, known == null || closed ? null : known.node());
  }

  /**
   * The query parameters of the group list.
   *
   * @param search a substring filter, or an empty string
   * @param byTrouble whether to sort by health instead of by name
   */
  record ListQuery(String search, boolean byTrouble, long offset, int limit) {
    static ListQuery of(RoutingContext request) {
      String search = request.request().getParam("search", "");
      if (search.length() > SEARCH_CHARS_MAX) {
        throw new WrongParameter(
            "search", format("search is longer than %d characters", SEARCH_CHARS_MAX));
      }
      String sort = request.request().getParam("sort", "trouble");
      if (!sort.equals("trouble") && !sort.equals("name")) {
        throw new WrongParameter(
            "sort", format("sort is '%s': it must be trouble or name", Words.plain(sort)));
      }
      return new ListQuery(
          search.strip(),
          sort.equals("trouble"),
          QueryParameters.number(request, "offset", 0, 0, Integer.MAX_VALUE),
          (int) QueryParameters.number(request, "limit", LIMIT_DEFAULT, 1, LIMIT_MAX));
    }
  }

  /** Responds with a page of the group list. */
  void list(RoutingContext request, ListQuery wanted) {
    Context own = request.vertx().getOrCreateContext();
    onContext(() -> survey.take().map(listing -> page(listing, wanted)))
        .onComplete(
            done ->
                own.runOnContext(
                    v -> {
                      if (done.failed()) {
                        unavailable(request, done.cause());
                      } else {
                        Responses.json(request, 200, done.result());
                      }
                    }));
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
