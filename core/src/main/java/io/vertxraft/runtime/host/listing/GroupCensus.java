package io.vertxraft.runtime.host.listing;

import io.vertx.core.Future;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupPage;
import io.vertxraft.Member;
import io.vertxraft.impl.quorum.GroupIndex;
import io.vertxraft.impl.quorum.GroupOverview;
import io.vertxraft.runtime.host.replica.HostParts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Collects the groups of all nodes. It keeps the result while it is polled, and then fetches and
 * merges only what has changed. Confined to the host's context.
 */
public final class GroupCensus {
  private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(5);
  private static final long BUSY_NANOS = TimeUnit.SECONDS.toNanos(15);

  /**
   * The groups of the cluster. Valid only within the task that delivers it.
   *
   * @param groups ordered by id
   * @param answered the replicas of the nodes that have answered
   * @param unreachable the other nodes
   */
  public record Result(
      Collection<GroupInfo> groups,
      Map<String, ReplicaMirror> answered,
      List<String> unreachable) {}

  private final HostParts parts;
  private final ReplicaFeed feed;
  private final Map<String, ReplicaMirror> mirrors = new TreeMap<>();
  private final Set<String> changed = new TreeSet<>();
  private final Map<String, GroupInfo> groups = new TreeMap<>();

  /** The same groups, {@linkplain GroupJudge#listed as listings show them}. */
  private GroupIndex merged = new GroupIndex();

  private long agedAt;
  private Set<String> mergedFrom = Set.of();
  private volatile List<String> duplicates = List.of();

  /** Whether all nodes have answered for the last merge. */
  private boolean isWhole;

  private long usedAt;
  private int inFlight;

  public GroupCensus(HostParts parts, ReplicaFeed feed) {
    this.feed = feed;
    this.parts = parts;
    this.agedAt = parts.scheduler().nanoTime();
  }

  /** Lists a page, to which it adds the lost groups; see {@link RaftHost#listGroups}. */
  public Future<GroupPage> list(GroupFilter filter, GroupOverview.Lost lost) {
    GroupPager pager = new GroupPager(filter.validate(), parts.conditions().placement());
    if (!filter.isLocal()) {
      return take().map(result -> pager.page(cohortsWith(lost, result), unlisted(result)));
    }
    return feed.groups().map(local -> pager.page(local.cohorts(), List.of()));
  }

  private List<NavigableMap<String, GroupInfo>> cohortsWith(GroupOverview.Lost lost, Result all) {
    NavigableMap<String, GroupInfo> missing = lost.in(all.unreachable()).rows();
    missing.keySet().removeIf(groups::containsKey);
    return Stream.concat(merged.cohorts().stream(), Stream.of(missing))
        .filter(cohort -> !cohort.isEmpty())
        .toList();
  }

  /** Summarizes the local replicas, or the groups of all nodes. */
  public Future<GroupOverview> overview(boolean isLocal) {
    return isLocal
        ? feed.groups().map(local -> local.overview(List.of()))
        : take().map(result -> merged.overview(unlisted(result)));
  }

  /** Returns the nodes whose groups a listing lacks. */
  private List<String> unlisted(Result all) {
    return Stream.concat(all.unreachable().stream(), parts.unknown().claimants().stream()).toList();
  }

  /** Asks every node that is up, and does not wait for the others. */
  public Future<Result> take() {
    usedAt = parts.scheduler().nanoTime();
    inFlight++;
    mirrors.keySet().removeIf(id -> parts.nodes().get(id) == null);
    Map<String, ReplicaMirror> answered = new TreeMap<>();
    List<Future<Void>> syncs = new ArrayList<>();
    for (Member node : parts.nodes().all()) {
      String id = node.getNodeId();
      if (parts.liveness().isUp(id)) {
        ReplicaMirror mirror =
            mirrors.computeIfAbsent(id, key -> new ReplicaMirror(parts.calls(), id, changed::add));
        syncs.add(
            mirror
                .sync()
                .andThen(
                    done -> {
                      if (done.succeeded()) {
                        answered.put(id, mirror);
                      }
                    }));
      }
    }
    return Future.join(syncs).transform(done -> Future.succeededFuture(merge(answered)));
  }

  private Result merge(Map<String, ReplicaMirror> answered) {
    inFlight--;
    List<String> unreachable =
        parts.nodes().all().stream()
            .map(Member::getNodeId)
            .filter(id -> !answered.containsKey(id))
            .toList();
    if (!answered.keySet().equals(mergedFrom) || unreachable.isEmpty() != isWhole) {
      isWhole = unreachable.isEmpty();
      mergedFrom = answered.keySet();
      merged.all().forEach(group -> changed.add(group.groupId()));
      answered.values().forEach(mirror -> changed.addAll(mirror.rows().keySet()));
    }
    changed.addAll(duplicates);
    Set<String> found = new TreeSet<>(parts.roster().duplicates());
    changed.addAll(found);
    for (String groupId : changed) {
      Map<String, ReplicaRow> rows = new LinkedHashMap<>();
      answered.forEach(
          (node, mirror) -> rows.compute(node, (key, none) -> mirror.rows().get(groupId)));
      if (GroupMerge.hasRivals(rows)) {
        found.add(groupId);
      }
      GroupInfo group =
          rows.isEmpty() ? null : GroupMerge.of(rows, mergedFrom, found.contains(groupId));
      GroupInfo whole = group != null && isWhole ? GroupMerge.withAllHolders(group, rows) : group;
      groups.compute(groupId, (id, old) -> whole);
      merged.set(groupId, whole == null ? null : GroupJudge.listed(whole));
    }
    changed.clear();
    duplicates = List.copyOf(found);

    return new Result(Collections.unmodifiableCollection(groups.values()), answered, unreachable);
  }

  /** Frees the copies if they are no longer polled. */
  public void tick(long now) {
    if (now - agedAt >= BUSY_NANOS) {
      agedAt = now;
      merged.age();
      feed.age();
    }
    if (inFlight == 0 && now - usedAt > KEPT_NANOS) {
      mirrors.clear();
      groups.clear();
      merged = new GroupIndex();
      changed.clear();
      mergedFrom = Set.of();
    }
  }

  /** Returns the ids that had several groups in the last listing. Thread-safe. */
  public List<String> duplicates() {
    return duplicates;
  }
}
