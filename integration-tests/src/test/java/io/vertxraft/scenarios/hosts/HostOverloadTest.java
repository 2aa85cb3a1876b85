package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.OperatedHosts.leadAll;
import static io.vertxraft.scenarios.hosts.OperatedHosts.started;
import static io.vertxraft.scenarios.hosts.OperatedHosts.unbalanced;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.SessionOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A hosted group that applies 50 writes a second is offered 250. */
class HostOverloadTest {
  private static final long WORK_NANOS = 20_000_000;

  private final SimHosts hosts = new SimHosts(1, 4, unbalanced()).withoutOracles();

  private StateMachine slow(String nodeId) {
    RaftScheduler clock = hosts.host(nodeId).machine().life().scheduler();
    return new DelegatingStateMachine(StateMachine.of(Command::payload)) {
      @Override
      public Future<List<Buffer>> apply(List<Command> batch) {
        return Future.<Void>future(end -> clock.schedule(batch.size() * WORK_NANOS, end::complete))
            .compose(done -> super.apply(batch));
      }
    };
  }

  private List<RaftAlarm> alarms() {
    return hosts.await(hosts.api("n1").status()).alarms();
  }

  @Test
  void itShedsTheExcessOfReplicasAndOtherHostsAndItsHostRaisesAnAlarm() {
    hosts.stateMachines((node, group) -> slow(node));
    started(hosts).create("busy", "n1", "n2", "n3");
    leadAll(hosts, "n1");
    List<RaftClient> callers = new ArrayList<>();
    for (String id : List.of("n1", "n2", "n4")) {
      callers.add(hosts.api(id).client(new SessionOptions()).group("busy"));
      hosts.await(callers.get(callers.size() - 1).apply(Buffer.buffer("open")));
    }

    List<Future<Buffer>> outcomes = new ArrayList<>();
    for (int i = 0; i < 250 * 25; i++) {
      outcomes.add(callers.get(i % 3).apply(Buffer.buffer("c")));
      hosts.run(4);
    }
    assertThat(outcomes.stream().filter(Future::succeeded)).hasSizeGreaterThan(25 * 45);
    assertThat(alarms())
        .filteredOn(alarm -> alarm.getCode().equals(RaftAlarm.BACKLOG))
        .singleElement()
        .matches(alarm -> alarm.getText().matches("in group 'busy', .* pending writes.*"));

    hosts.run(2_000);
    // With some seeds, a single call ends a few seconds after the others.
    hosts.require(() -> outcomes.stream().allMatch(Future::isComplete), 5_000, "all calls end");
    assertThat(outcomes)
        .allMatch(
            each -> each.succeeded() || (each.cause() instanceof Rejected r && r.backlogMs() > 0));
    Future<Buffer> next = callers.get(2).apply(Buffer.buffer("c"));
    hosts.run(200);
    assertThat(next.succeeded()).isTrue();
    hosts.run(3_000);
    assertThat(alarms()).extracting(RaftAlarm::getCode).doesNotContain(RaftAlarm.BACKLOG);
  }
}
