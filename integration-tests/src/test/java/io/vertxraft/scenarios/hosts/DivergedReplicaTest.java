package io.vertxraft.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.DivergenceAction;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A hosted replica whose state differs from that of the other members. */
class DivergedReplicaTest {
  private SimHosts hosts;

  private static final class Sum implements StateMachine {
    private long sum;

    Sum(long start) {
      sum = start;
    }

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      return Future.succeededFuture(
          batch.stream().map(command -> Buffer.buffer().appendLong(++sum)).toList());
    }

    @Override
    public Future<Long> stateChecksum() {
      return Future.succeededFuture(sum);
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      return writer.write("sum", Buffer.buffer().appendLong(sum));
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return reader.load("sum", bytes -> sum = bytes.getLong(0));
    }
  }

  private GroupInfo group() {
    return hosts.await(hosts.api("n1").listGroups(new GroupFilter())).groups().get(0);
  }

  private List<RaftAlarm> alarms() {
    return hosts.await(hosts.api("n3").status()).alarms();
  }

  private void assertReported() {
    hosts.run(10_000);
    assertThat(group().state()).isEqualTo(GroupState.DEGRADED);
    assertThat(group().detail()).contains("n3 differed");
    assertThat(group().inSync()).as("its log still counts").contains("n3");
    assertThat(alarms()).extracting(RaftAlarm::getCode).containsExactly(RaftAlarm.STATE_DIVERGED);
    assertThat(alarms().get(0).getText()).contains("group 'g'");
  }

  @ParameterizedTest
  @EnumSource(names = {"ALARM", "ISOLATE"})
  void itDegradesItsGroupAndRaisesAnAlarmUntilItIsRepaired(DivergenceAction action) {
    RaftHostOptions options =
        new RaftHostOptions().setGroupDefaults(new RaftOptions().setDivergenceAction(action));
    hosts =
        new SimHosts(1, 3, options)
            .withoutOracles()
            .stateMachines((node, id) -> new Sum(node.equals("n3") ? 5 : 0))
            .startAll();
    hosts.create("g", "n1", "n2", "n3");
    hosts.await(hosts.api("n1").group("g").apply(hosts.nextCommand()));
    hosts.await(hosts.api("n1").replica("g").checkReplicas());
    assertReported();
    if (action == DivergenceAction.ISOLATE) {
      hosts.host("n3").kill();
      hosts.startAll();
      assertReported();
    }

    hosts.await(hosts.api("n3").replica("g").repairReplica());
    hosts.run(5_000);

    assertThat(group().state().isHealthy()).isTrue();
    assertThat(alarms()).isEmpty();
  }
}
