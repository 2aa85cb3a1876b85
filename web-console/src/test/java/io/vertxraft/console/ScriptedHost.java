package io.vertxraft.console;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.DrainOptions;
import io.vertxraft.DrainReport;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupPage;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.Member;
import io.vertxraft.NodeInfo;
import io.vertxraft.NodeState;
import io.vertxraft.ProcessStatus;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import io.vertxraft.RegistryStatus;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The host n1 of five, whose groups and nodes a test writes by hand. Group i is on three nodes from
 * i mod 5.
 */
public final class ScriptedHost {
  static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

  /** The calls that would have changed something. */
  public final List<String> changes = new CopyOnWriteArrayList<>();

  public final Set<String> down = ConcurrentHashMap.newKeySet();

  /** The nodes that are not in a zone of their own. */
  public final Map<String, String> zones = new ConcurrentHashMap<>();

  /** The nodes that are up and run no host. */
  final Set<String> plain = ConcurrentHashMap.newKeySet();

  /** The entries that groups commit between two listings. */
  public final Map<String, Integer> busy = new ConcurrentHashMap<>();

  public final Set<String> readOnly = ConcurrentHashMap.newKeySet();
  public final Map<String, String> warnings = new ConcurrentHashMap<>();

  /** The voters that a pending change of a group leads to. */
  final Map<String, List<String>> nextVoters = new ConcurrentHashMap<>();

  final AtomicInteger listings = new AtomicInteger();
  final Map<String, ScriptedNode> replicas = new ConcurrentHashMap<>();
  final Map<String, List<RaftAlarm>> alarms = new ConcurrentHashMap<>();
  volatile Future<Void> outcome = Future.succeededFuture();
  public volatile List<DrainReport> operations = List.of();
  volatile List<RegistryStatus.Gap> gaps = List.of();
  private final long createdNanos = System.nanoTime();
  private final Map<String, GroupInfo> groups = new ConcurrentSkipListMap<>();

  public ScriptedHost(int count) {
    for (int i = 0; i < count; i++) {
      List<String> voters = IntStream.range(i, i + 3).mapToObj(n -> NODES.get(n % 5)).toList();
      GroupState state = i % 40 == 7 ? GroupState.ACTIVE : GroupState.QUIESCENT;
      String id = format("g%05d", i);
      groups.put(
          id, new GroupInfo(id, state, voters.get(0), 7, voters, List.of(), 1_000 + i, null));
    }
  }

  public void set(String groupId, GroupState state, String detail) {
    GroupInfo old = groups.get(groupId);
    String leader = state == GroupState.NO_LEADER ? null : old.leaderId();
    groups.put(
        groupId,
        new GroupInfo(
            groupId, state, leader, 7, old.voters(), List.of(), old.commitIndex(), detail));
  }

  void adoptWithoutVoters(String groupId) {
    groups.put(
        groupId, new GroupInfo(groupId, GroupState.ACTIVE, "n2", 7, List.of(), List.of(), 9, null));
  }

  public RaftHost host() {
    return (RaftHost)
        Proxy.newProxyInstance(
            RaftHost.class.getClassLoader(), new Class<?>[] {RaftHost.class}, this::invoke);
  }

  private Object invoke(Object proxy, Method method, Object[] args) {
    String name = method.getName();
    return switch (name) {
      case "nodeId" -> "n1";
      case "options" ->
          new RaftHostOptions()
              .setClusterId("shop")
              .setNodeId("n1")
              .setNodes(NODES.stream().map(id -> new Member(id, id, 7101)).toList());
      case "replica" -> replica((String) args[0]);
      case "status" -> Future.succeededFuture(status("n1"));
      case "nodeStatus" -> Future.succeededFuture(status((String) args[0]));
      case "listGroups" -> Future.succeededFuture(list((GroupFilter) args[0]));
      case "drain", "decommission", "rebalance" ->
          Future.succeededFuture(operate(name, (DrainOptions) args[0]));
      default -> {
        changes.add(name + (args == null ? "[]" : Arrays.toString(args)));
        if (name.equals("destroyGroup")) {
          groups.remove((String) args[0]);
        }
        yield name.equals("bootstrap") ? outcome.map(true) : outcome;
      }
    };
  }

  private RaftNode replica(String groupId) {
    GroupInfo group = groups.get(groupId);
    if (group == null || !group.voters().contains("n1") || group.state() == GroupState.STOPPED) {
      return null;
    }
    return replicas.computeIfAbsent(
        groupId,
        id ->
            new ScriptedNode("n1")
                .says(Reports.leader("n1", 7).setGroupId(id))
                .says(Reports.follower("n2", "n1", 7).setGroupId(id))
                .says(Reports.follower("n3", "n1", 7).setGroupId(id)));
  }

  private HostStatus status(String nodeId) {
    int size = groups.size();
    List<NodeInfo> nodes =
        NODES.stream()
            .map(
                id ->
                    new NodeInfo(
                        id,
                        id + ":7101",
                        !down.contains(id),
                        down.contains(id) ? 4_000 : 40,
                        size * 3 / 5,
                        size / 5,
                        operations.stream().anyMatch(o -> o.nodeId().equals(id)),
                        false,
                        zoneOf(id),
                        down.contains(id) ? "connection refused" : null))
            .toList();
    Map<String, String> attributes = new TreeMap<>();
    attributes.put(
        RaftStatus.CONSOLE_URL,
        nodeId.equals("n5") ? "javascript:alert(1)" : "http://" + nodeId + ".invalid/raft/");
    attributes.compute(RaftStatus.WARNING, (name, none) -> warnings.get(nodeId));
    return new HostStatus(
        nodeId,
        NodeState.RUNNING,
        null,
        Map.of(),
        size / 5,
        Map.of(),
        new HostStatus.Budget(10_000, 1 << 28, 1 << 16, 1 << 24, 0, 0, 0, 0, 0),
        alarms.getOrDefault(nodeId, List.of()),
        nodeId.equals("n1") ? operations : List.of(),
        nodes,
        attributes,
        0,
        zoneOf(nodeId),
        new ProcessStatus()
            .setVersion("1.2.3")
            .setCpuPercent(12)
            .setHeapUsedBytes(1 << 27)
            .setHeapMaxBytes(1 << 30)
            .setDiskFreeBytes(1L << 36),
        new HostStatus.Traffic(
            elapsedMs(), 3 * elapsedMs(), 1_500, 9_000, down.size() * elapsedMs()),
        nodeId.equals("n2") ? new RegistryStatus(NODES, "n2", gaps) : null);
  }

  private String zoneOf(String nodeId) {
    return zones.getOrDefault(nodeId, "zone-" + nodeId);
  }

  private long elapsedMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - createdNanos);
  }

  private GroupPage list(GroupFilter filter) {
    listings.incrementAndGet();
    String member = filter.isLocal() ? "n1" : filter.getNodeId();
    List<GroupInfo> found =
        groups.values().stream()
            .filter(g -> filter.getGroupId() == null || g.groupId().equals(filter.getGroupId()))
            .filter(
                g -> filter.getIdContains() == null || g.groupId().contains(filter.getIdContains()))
            .filter(g -> !filter.isReadOnly() || readOnly.contains(g.groupId()))
            .filter(
                g ->
                    !filter.isFragile()
                        || g.voters().stream().map(this::zoneOf).distinct().count() < 3)
            .filter(g -> member == null || g.voters().contains(member))
            .toList();
    List<GroupInfo> matching =
        found.stream()
            .filter(g -> filter.getStates().isEmpty() || filter.getStates().contains(g.state()))
            .sorted(
                Comparator.comparing(g -> filter.isWorstFirst() ? g.state() : GroupState.ACTIVE))
            .toList();
    int from = filter.getAfter() == null ? 0 : Integer.parseInt(filter.getAfter());
    int to = Math.min(matching.size(), from + filter.getLimit());
    return new GroupPage(
        matching.subList(from, to).stream().map(this::withInSync).toList(),
        to < matching.size() ? String.valueOf(to) : null,
        matching.size(),
        found.stream().collect(Collectors.toMap(GroupInfo::state, g -> 1, Integer::sum)),
        NODES.stream().filter(id -> down.contains(id) || plain.contains(id)).toList());
  }

  private GroupInfo withInSync(GroupInfo g) {
    List<String> inSync =
        g.voters().stream().filter(id -> g.leaderId() != null && !down.contains(id)).toList();
    return new GroupInfo(
        g.groupId(),
        g.state(),
        inSync.isEmpty() || inSync.contains(g.leaderId()) ? g.leaderId() : inSync.get(0),
        g.term(),
        g.voters(),
        g.learners(),
        g.commitIndex() + (long) listings.get() * busy.getOrDefault(g.groupId(), 0),
        g.detail(),
        inSync,
        new GroupInfo.Quorum(
            List.of(g.voters()),
            nextVoters.getOrDefault(g.groupId(), g.voters()),
            g.voters().stream()
                .collect(Collectors.toMap(id -> id, id -> down.contains(id) ? "DOWN" : "UP")),
            nextVoters.containsKey(g.groupId()),
            true,
            readOnly.contains(g.groupId()),
            List.of(),
            List.of()));
  }

  private DrainReport operate(String name, DrainOptions options) {
    String nodeId = Objects.requireNonNullElse(options.getNodeId(), "n1");
    String from = options.validate().getReplicaCount() > 0 ? null : nodeId;
    List<DrainReport.Step> steps =
        groups.keySet().stream()
            .limit(DrainReport.STEPS_MAX)
            .map(id -> new DrainReport.Step(id, from, "n4", null))
            .toList();
    DrainReport report =
        new DrainReport(
            DrainReport.Kind.valueOf(name.toUpperCase(Locale.ROOT)),
            nodeId,
            options.isDryRun(),
            false,
            options.isDryRun() ? 0 : 500,
            groups.size() / 5,
            steps);
    if (!options.isDryRun()) {
      changes.add(name + "[" + nodeId + "]");
      operations = List.of(report);
    }
    return report;
  }
}
