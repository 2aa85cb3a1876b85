package io.vertxraft.console.impl.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupPage;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftHost;
import io.vertxraft.console.RaftConsoleOptions;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Reads a host's group listings and its peers' status on demand. Results are shared for a time that
 * grows with their cost, so the work does not depend on the number of viewers. Confined to the
 * console's context.
 */
public final class HostSurvey {
  /** The size of a page unless the request names one. */
  public static final int PAGE_DEFAULT = 50;

  static final int LISTINGS_MAX = 16;
  private static final long FRESH_MS_MIN = 1_000;
  private static final long GROUPS_PER_FRESH_MS = 5;
  private static final long FRESH_MS_PER_NODE = 50;

  private final RaftHost host;
  private final RaftConsoleOptions options;
  private final String clusterId;
  private final GroupLoad load = new GroupLoad();

  /** By filter, the least recently used first. */
  private final Map<String, Future<Timed<GroupPage>>> listings =
      new LinkedHashMap<>(16, 0.75f, true);

  private Future<Timed<HostPicture>> picture;

  /** A result, when it arrived, and how long it may be reused. */
  public record Timed<T>(T value, long timeMs, long nanos, long freshMs) {
    static <T> Timed<T> now(T value, long freshMs) {
      return new Timed<>(
          value, System.currentTimeMillis(), System.nanoTime(), Math.max(FRESH_MS_MIN, freshMs));
    }

    public long ageMs() {
      return (System.nanoTime() - nanos) / 1_000_000;
    }
  }

  public HostSurvey(RaftHost host, RaftConsoleOptions options) {
    this.host = host;
    this.options = options;
    this.clusterId = host.options().getClusterId();
  }

  private static <T> boolean isUsable(Future<Timed<T>> kept) {
    return kept != null
        && (!kept.isComplete()
            || (kept.succeeded() && kept.result().ageMs() < kept.result().freshMs()));
  }

  /** Returns a recent page. Fails if too many different listings are in flight. */
  public Future<Timed<GroupPage>> groups(GroupFilter filter) {
    String key = filter.toJson().encode();
    Future<Timed<GroupPage>> kept = listings.get(key);
    if (isUsable(kept)) {
      return kept;
    }
    listings.values().removeIf(listing -> !isUsable(listing));
    Iterator<Future<Timed<GroupPage>>> oldestFirst = listings.values().iterator();
    while (listings.size() >= LISTINGS_MAX && oldestFirst.hasNext()) {
      if (oldestFirst.next().isComplete()) {
        oldestFirst.remove();
      }
    }
    if (listings.size() >= LISTINGS_MAX) {
      return Future.failedFuture(
          format("%d listings are in flight; retry with backoff", LISTINGS_MAX));
    }
    Future<Timed<GroupPage>> listing =
        host.listGroups(filter)
            .map(page -> Timed.now(page, GroupRows.total(page) / GROUPS_PER_FRESH_MS));
    listings.put(key, listing);
    return listing;
  }

  /** Returns a recent picture of all nodes. */
  public Future<Timed<HostPicture>> picture() {
    if (!isUsable(picture)) {
      Future<Timed<GroupPage>> listed = all(host).map(page -> Timed.now(page, 0));
      picture =
          host.status()
              .compose(this::withPeers)
              .compose(statuses -> listed.map(page -> pictureOf(statuses, page)))
              .map(
                  taken ->
                      Timed.now(
                          taken,
                          Math.max(
                              FRESH_MS_PER_NODE * taken.own().nodes().size(),
                              GroupRows.total(taken.groups()) / GROUPS_PER_FRESH_MS)));
    }
    return picture;
  }

  private HostPicture pictureOf(List<HostStatus> statuses, Timed<GroupPage> all) {
    GroupPage page = all.value();
    GroupPage counts =
        new GroupPage(List.of(), null, page.total(), page.counts(), page.unreachable());
    Map<String, Double> rates = load.advance(page.groups(), all.nanos()).orElse(null);
    return new HostPicture(
        clusterId,
        statuses,
        counts,
        GroupTotals.of(page.groups()),
        new ClusterMap(page.groups(), rates),
        options.getMemberConsoles());
  }

  /** Lists all groups now, as one page. A node that has missed any part of it is unreachable. */
  static Future<GroupPage> all(RaftHost host) {
    return rest(host, null, new ArrayList<>(), new TreeSet<>());
  }

  private static Future<GroupPage> rest(
      RaftHost host, String after, List<GroupInfo> groups, Set<String> unreachable) {
    return host.listGroups(new GroupFilter().setLimit(GroupFilter.LIMIT_MAX).setAfter(after))
        .compose(
            page -> {
              groups.addAll(page.groups());
              unreachable.addAll(page.unreachable());
              return page.next() != null
                  ? rest(host, page.next(), groups, unreachable)
                  : Future.succeededFuture(
                      new GroupPage(
                          groups, null, page.total(), page.counts(), List.copyOf(unreachable)));
            });
  }

  /** Returns a status followed by those of the peers that answer. */
  private Future<List<HostStatus>> withPeers(HostStatus own) {
    List<Future<HostStatus>> all = new ArrayList<>(List.of(Future.succeededFuture(own)));
    for (NodeInfo node : own.nodes()) {
      if (node.up() && !node.nodeId().equals(own.nodeId())) {
        all.add(
            host.nodeStatus(node.nodeId())
                .timeout(options.getSilentAfterMs(), TimeUnit.MILLISECONDS)
                .otherwiseEmpty());
      }
    }
    return Future.all(all)
        .map(done -> all.stream().map(Future::result).filter(Objects::nonNull).toList());
  }

  /** Makes the next requests read again, because an action has changed the cluster. */
  public void expire() {
    listings.clear();
    picture = null;
  }
}
