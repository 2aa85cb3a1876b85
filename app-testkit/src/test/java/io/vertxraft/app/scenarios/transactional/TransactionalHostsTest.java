package io.vertxraft.app.scenarios.transactional;

import static io.vertxraft.app.scenarios.transactional.Vouchers.HOUR_MS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.GroupOptions;
import io.vertxraft.LogRecord;
import io.vertxraft.Member;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.Event;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Payloads;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.scenarios.transactional.Vouchers.Codes;
import io.vertxraft.app.scenarios.transactional.Vouchers.Expired;
import io.vertxraft.app.scenarios.transactional.Vouchers.Issue;
import io.vertxraft.app.scenarios.transactional.Vouchers.State;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A transactional model as the state machine of many groups. */
@Tag("integration")
class TransactionalHostsTest {
  private final Vertx vertx = PausingClock.install(Vertx.vertx());

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private List<RaftHost> startHosts(RaftModel<?> model) {
    LocalNetwork network = new LocalNetwork();
    List<RaftHost> hosts = new ArrayList<>();
    for (int own = 1; own <= 3; own++) {
      RaftHostOptions options = new RaftHostOptions().setNodeId("n" + own);
      options.getGroupDefaults().setBootstrap(Bootstrap.AUTO);
      for (int node = 1; node <= 3; node++) {
        options.addNode(new Member("n" + node, "127.0.0.1", node));
      }
      hosts.add(
          RaftHost.create(
              vertx,
              options,
              new MemoryStorage(),
              network.transport(),
              AppGroups.stateMachines(vertx, model)));
    }
    Future.all(hosts.stream().map(RaftHost::start).toList()).await();
    return hosts;
  }

  @Test
  void eachGroupHasItsOwnRowsTimersAndEventsOnEveryHost() {
    List<RaftHost> hosts = startHosts(Vouchers.MODEL);
    for (String group : List.of("a", "b")) {
      hosts.get(0).createGroup(group, new GroupOptions().setReplicas("n1", "n2", "n3")).await();
    }
    List<AppGroups> callers =
        hosts.stream().map(host -> AppGroups.of(vertx, Vouchers.MODEL, host)).toList();
    Promise<Event<Expired>> expired = Promise.promise();
    callers
        .get(0)
        .group("b")
        .events(Expired.class, 0)
        .exceptionHandler(expired::tryFail)
        .handler(expired::tryComplete);

    List<String> kept =
        callers.stream()
            .map(each -> each.group("a").apply(new Issue(HOUR_MS)).await())
            .sorted()
            .toList();
    String brief = callers.get(1).group("b").apply(new Issue(1)).await();

    assertThat(expired.future().await().value()).isEqualTo(new Expired(brief));
    hosts.get(2).replica("a").snapshot().await();
    hosts.get(2).stopReplica("a").await();
    hosts.get(2).startReplica("a").await();
    for (AppGroups each : callers) {
      assertThat(each.group("a").read(new Codes()).await()).isEqualTo(kept);
      assertThat(each.group("b").read(new Codes()).await()).isEmpty();
    }
  }

  @Test
  void aDeletionReachesTheGroupsOfOtherHostsOnceEveryHostReportsItsRelease() {
    RaftModel<State> model = Vouchers.MODEL.discard(State.class, "coupons");
    List<RaftHost> hosts = startHosts(model);
    List<String> groups = List.of("a", "b");
    groups.forEach(
        id -> hosts.get(0).createGroup(id, new GroupOptions().setReplicas("n2")).await());
    AppGroups first = AppGroups.of(vertx, model, hosts.get(0));
    AppGroups.of(vertx, model, hosts.get(1));

    assertThatThrownBy(() -> first.deleteDiscarded("a", false).await())
        .hasMessageContaining("the release on n3 is unknown");
    AppGroups.of(vertx, Vouchers.MODEL, hosts.get(2));
    assertThatThrownBy(() -> first.deleteDiscarded("a", true).await())
        .hasMessageContaining("other discards runs on n3");
    AppGroups.of(vertx, model, hosts.get(2));

    assertThatThrownBy(() -> first.deleteDiscarded(false)).hasMessageContaining("name a group");
    for (String id : groups) {
      assertThat(first.deleteDiscarded(id, false).await()).isZero();
      assertThat(hosts.get(1).replica(id).readLog(1, 100, 1 << 20).await())
          .flatMap(LogRecord::commands)
          .anyMatch(command -> Payloads.describe(command).toString().contains("$delete"));
    }
  }

  @Test
  void aTimerWakesAQuiescentGroupOnTime() {
    Model<State> model = Model.of(Vouchers.MODEL);
    Map<String, ModelStateMachine<State>> machines = new TreeMap<>();
    SimHosts hosts =
        new SimHosts(1, 3, new RaftHostOptions())
            .stateMachines(
                (nodeId, groupId) -> {
                  machines.put(nodeId, new ModelStateMachine<>(model, Worker.INLINE));
                  return machines.get(nodeId);
                })
            .startAll();
    hosts.create("g", "n1", "n2", "n3");
    Issue issue = new Issue(100_000);
    Buffer command = Frame.of(model.registered(Registered.Kind.WRITE, issue), issue).toBuffer();
    hosts.await(hosts.api("n1").group("g").apply(command));

    long issuedAtMs = hosts.nowMs();
    hosts.require(() -> hosts.isQuiescent("g"), 10_000, "g becomes quiescent");
    hosts.run(issuedAtMs + 99_000 - hosts.nowMs());
    assertThat(machines.values()).hasSize(3).noneMatch(each -> each.state().revisions().isEmpty());

    hosts.run(2_000);
    assertThat(machines.values()).allMatch(each -> each.state().revisions().isEmpty());
    hosts.require(() -> hosts.isQuiescent("g"), 10_000, "g becomes quiescent again");
  }
}
