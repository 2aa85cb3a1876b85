package io.vertxraft.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The count of replicas that have not replayed their logs, which a host's readiness awaits. */
class RecoveringReplicasTest {
  private static final List<String> GROUPS = List.of("a", "b", "c");

  /** By group: what the state machines on n3 wait for before they apply a command. */
  private final Map<String, Promise<Void>> gates = new TreeMap<>();

  private SimHosts hosts;

  private final class Gated implements StateMachine {
    private final String nodeId;
    private final String groupId;

    Gated(String nodeId, String groupId) {
      this.nodeId = nodeId;
      this.groupId = groupId;
    }

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      Promise<Void> gate = nodeId.equals("n3") ? gates.get(groupId) : null;
      Future<Void> open = gate == null ? Future.succeededFuture() : gate.future();
      return open.map(batch.stream().map(command -> Buffer.buffer("ok")).toList());
    }
  }

  @BeforeEach
  void createIdleGroups() {
    hosts =
        new SimHosts(1, 3, new RaftHostOptions())
            .withoutOracles()
            .tolerate(cause -> true)
            .stateMachines(Gated::new)
            .startAll();
    for (String group : GROUPS) {
      hosts.create(group, "n1", "n2", "n3");
      hosts.await(hosts.api("n1").group(group).apply(hosts.nextCommand()));
    }
    hosts.require(() -> GROUPS.stream().allMatch(hosts::isQuiescent), 60_000, "idle groups");
  }

  private void restart(String... nodeIds) {
    List.of(nodeIds).forEach(id -> hosts.host(id).crash());
    hosts.run(100);
    hosts.await(Future.all(List.of(nodeIds).stream().map(id -> hosts.host(id).start()).toList()));
  }

  private String recoveringLater(String nodeId) {
    hosts.run(10_000);
    return hosts.await(hosts.api(nodeId).status()).attributes().get(OwnAttributes.RECOVERING);
  }

  @Test
  void aReplicaCountsUntilItsReplayHasEndedOrFailed() {
    GROUPS.forEach(group -> gates.put(group, Promise.promise()));
    restart("n3");
    assertThat(recoveringLater("n3")).isEqualTo("3");

    gates.get("a").complete();
    assertThat(recoveringLater("n3")).isEqualTo("2");

    gates.get("b").fail("this release cannot read the command");
    assertThat(recoveringLater("n3")).isEqualTo("1");

    gates.get("c").complete();
    assertThat(recoveringLater("n3")).isNull();
  }

  @Test
  void idleGroupsRecoverWithoutACall() {

    restart("n3");
    assertThat(recoveringLater("n3")).isNull();

    restart("n1", "n2", "n3");
    for (String nodeId : List.of("n1", "n2", "n3")) {
      assertThat(recoveringLater(nodeId)).isNull();
    }
  }
}
