package io.vertxraft.metrics;

import io.vertx.core.Future;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupPage;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.impl.quorum.GroupOverview;
import io.vertxraft.impl.state.ObservedState;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** The host n1, whose status a test writes by hand. Its groups are g0, g1 and so on. */
final class ScriptedHost {
  static final List<String> VOTERS = List.of("n1", "n2", "n3");

  private static final ObservedState STATE =
      new ObservedState() {
        @Override
        public List<Container> containers() {
          return List.of(Scripted.CONTAINER);
        }
      };

  final Map<String, GroupInfo.Quorum> quorums = new ConcurrentHashMap<>();
  final Map<String, String> attributes = new ConcurrentHashMap<>();
  final Map<String, RaftNode> replicas = new ConcurrentHashMap<>();
  final Map<GroupState, Integer> states = new ConcurrentHashMap<>();
  volatile GroupOverview.Lost lost = GroupOverview.Lost.NONE;
  volatile List<RaftAlarm> alarms = List.of();
  volatile NodeState state = NodeState.RUNNING;
  volatile List<NodeInfo> nodes = List.of(node("n1", true), node("n2", true), node("n3", false));

  ScriptedHost(int groups) {
    states.put(GroupState.QUIESCENT, groups);
    IntStream.range(0, groups).forEach(i -> start("g" + i, 7));
  }

  static NodeInfo node(String id, boolean up) {
    return new NodeInfo(id, id + ":7101", up, 0, 0, 0, false, false);
  }

  void start(String groupId, long term) {
    replicas.put(groupId, new Scripted(Scripted.leader().setGroupId(groupId).setTerm(term)).node());
  }

  RaftHost host() {
    return (RaftHost)
        Proxy.newProxyInstance(
            RaftHost.class.getClassLoader(),
            new Class<?>[] {RaftHost.class, GroupOverview.Source.class, ObservedState.Source.class},
            (proxy, method, args) ->
                switch (method.getName()) {
                  case "options" -> new RaftHostOptions().setClusterId("shop");
                  case "replica" -> replicas.get((String) args[0]);
                  case "status", "nodeStatus" -> Future.succeededFuture(status());
                  case "listGroups" -> Future.succeededFuture(list((GroupFilter) args[0]));
                  case "observedStates" -> Collections.nCopies(replicas.size(), STATE);
                  case "lostGroups" -> Future.succeededFuture(lost);
                  case "overview" -> GroupOverview.of(plain(proxy), (Boolean) args[0]);
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  /** Returns the same host without its summaries, which are then computed from its listing. */
  private static RaftHost plain(Object host) {
    return (RaftHost)
        Proxy.newProxyInstance(
            RaftHost.class.getClassLoader(),
            new Class<?>[] {RaftHost.class},
            (proxy, method, args) -> method.invoke(host, args));
  }

  private HostStatus status() {
    return new HostStatus(
        "n1",
        state,
        state == NodeState.FAILED ? "the disk is gone" : null,
        states,
        4,
        Map.of("COMMAND", 9L),
        new HostStatus.Budget(10_000, 1_000, 100, 200, 5, 2, 6, 1, 0),
        alarms,
        List.of(),
        nodes,
        attributes);
  }

  private GroupPage list(GroupFilter filter) {
    List<GroupInfo> groups =
        replicas.keySet().stream()
            .limit(filter.getLimit())
            .map(
                id ->
                    new GroupInfo(
                        id,
                        GroupState.QUIESCENT,
                        "n1",
                        7,
                        VOTERS,
                        List.of(),
                        0,
                        null,
                        VOTERS,
                        quorums.get(id)))
            .toList();
    return new GroupPage(groups, null, replicas.size(), states, List.of());
  }
}
