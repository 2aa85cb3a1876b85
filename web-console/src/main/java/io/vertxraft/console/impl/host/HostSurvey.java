package io.vertxraft.console.impl.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupPage;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftHost;
import io.vertxraft.RegistryStatus;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.impl.backup.ClusterDescription;
import io.vertxraft.impl.quorum.GroupOverview;
import io.vertxraft.impl.quorum.QuorumVerdict.Writes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
  private static final long SAMPLE_MS_MIN = 1_500;
  private static final long GROUPS_PER_FRESH_MS = 5;
  private static final long FRESH_MS_PER_NODE = 50;

  private final RaftHost host;
  private final RaftConsoleOptions options;
  private final String clusterId;
  private final GroupLoad load = new GroupLoad();

  /** By filter, the least recently used first. */
  private final Map<String, Future<Timed<Listing>>> listings = new LinkedHashMap<>(16, 0.75f, true);

  private final ClusterHistory history;
  private Future<Timed<HostPicture>> picture;
  private Future<Timed<List<HostStatus>>> sample;

  /** A page of groups, and the zones by which its rows are judged. */
  public record Listing(GroupPage page, NodeLayout layout) {}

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
    this.history = new ClusterHistory(options);
    this.clusterId = host.options().getClusterId();
  }

  private static <T> boolean isUsable(Future<Timed<T>> kept) {
    return kept != null
        && (!kept.isComplete()
            || (kept.succeeded() && kept.result().ageMs() < kept.result().freshMs()));
  }

  /** Returns a recent page. Fails if too many different listings are in flight. */
  public Future<Timed<Listing>> groups(GroupFilter filter) {
    String key = filter.toJson().encode();
    Future<Timed<Listing>> kept = listings.get(key);
    if (isUsable(kept)) {
      return kept;
    }
    listings.values().removeIf(listing -> !isUsable(listing));
    Iterator<Future<Timed<Listing>>> oldestFirst = listings.values().iterator();
    while (listings.size() >= LISTINGS_MAX && oldestFirst.hasNext()) {
      if (oldestFirst.next().isComplete()) {
        oldestFirst.remove();
      }
    }
    if (listings.size() >= LISTINGS_MAX) {
      return Future.failedFuture(
          format("%d listings are in flight; retry with backoff", LISTINGS_MAX));
    }
    Future<Timed<Listing>> listing =
        host.status()
            .map(own -> new NodeLayout(List.of(own), List.of()))
            .compose(
                layout ->
                    GroupOverview.listWithLost(host, filter)
                        .map(page -> Timed.now(new Listing(page, layout), freshMs(page))));
    listings.put(key, listing);
    return listing;
  }

  /** Quiescent groups cost nothing. */
  private static long freshMs(GroupPage page) {
    return (GroupRows.total(page) - page.counts().get(GroupState.QUIESCENT)) / GROUPS_PER_FRESH_MS;
  }

  public ClusterHistory history() {
    return history;
  }

  /** Adds the statuses of the nodes to the history, unless they are recent, and returns them. */
  public Future<List<HostStatus>> record() {
    return (isUsable(sample) ? sample : readStatuses()).map(Timed::value);
  }

  private Future<Timed<List<HostStatus>>> readStatuses() {
    sample =
        host.status()
            .compose(this::withPeers)
            .map(
                statuses -> {
                  Timed<List<HostStatus>> taken =
                      Timed.now(
                          statuses, Math.max(SAMPLE_MS_MIN, FRESH_MS_PER_NODE * statuses.size()));
                  history.see(statuses, taken.timeMs(), taken.nanos());
                  return taken;
                });
    return sample;
  }

  /** Returns a recent picture of all nodes. */
  public Future<Timed<HostPicture>> picture() {
    if (!isUsable(picture)) {
      // The statuses come second, so they show a node as down that has died during the listing.
      picture =
          GroupOverview.of(host, false)
              .map(groups -> Timed.now(groups, 0))
              .compose(
                  groups -> readStatuses().compose(statuses -> pictureOf(statuses.value(), groups)))
              .map(
                  taken ->
                      Timed.now(
                          taken,
                          Math.max(
                              FRESH_MS_PER_NODE * taken.own().nodes().size(),
                              freshMs(taken.groups()))));
    }
    return picture;
  }

  private Future<HostPicture> pictureOf(List<HostStatus> statuses, Timed<GroupOverview> listed) {
    return listed.value().lost(host).map(lost -> pictureOf(statuses, listed, lost));
  }

  private HostPicture pictureOf(
      List<HostStatus> statuses, Timed<GroupOverview> listed, GroupOverview.Lost lost) {
    GroupOverview groups = listed.value();
    Map<String, Double> rates = load.advance(groups.busy(), listed.nanos()).orElse(null);
    GroupTotals totals =
        GroupTotals.of(groups.cohorts(), lost).withMissing(missingShards(statuses, groups, lost));
    history.unavailable(totals.count(Writes.UNAVAILABLE), listed.timeMs());
    return new HostPicture(
        clusterId,
        statuses,
        new GroupPage(List.of(), null, 0, groups.counts(), groups.unreachable()),
        totals,
        new ClusterMap(groups, rates),
        new NodeLayout(statuses, groups.cohorts()),
        history.figures(),
        options.getMemberConsoles());
  }

  /** A store with fewer groups than shards lacks some, even if no registry says so yet. */
  private static int missingShards(
      List<HostStatus> statuses, GroupOverview groups, GroupOverview.Lost lost) {
    String shards = statuses.get(0).attributes().getOrDefault(ClusterDescription.SHARDS, "");
    int existing =
        groups.cohorts().stream().mapToInt(GroupOverview.Cohort::size).sum() + lost.count();
    int counted =
        shards.matches("[0-9]{1,9}") && groups.unreachable().isEmpty()
            ? Integer.parseInt(shards) - existing
            : 0;
    return Math.max(
        counted, HostPicture.registryIn(statuses).count(RegistryStatus.Kind.MISSING_SHARD));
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
