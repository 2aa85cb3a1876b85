package io.vertxraft.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.state.ObservedState;
import io.vertxraft.runtime.NodeFixture;
import io.vertxraft.runtime.node.NodeRuntime;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is wrong and lasts is told once, everywhere in the same words, and once when it is over. */
class MemberMonitorTest {
  /** Of all that a member logs. */
  private static final Logger LOG = Logger.getLogger("io.vertxraft");

  private final NodeFixture fixture = new NodeFixture();
  private final Peers peers = new Peers(fixture, "n2", "n3");
  private final List<RaftEvent> events = new ArrayList<>();
  private final List<String> logged = new ArrayList<>();
  private final Handler capture =
      new Handler() {
        @Override
        public void publish(LogRecord line) {
          logged.add(line.getLevel() + " " + line.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };

  @BeforeEach
  void listen() {
    LOG.setUseParentHandlers(false);
    LOG.addHandler(capture);
  }

  @AfterEach
  void leave() {
    LOG.removeHandler(capture);
    LOG.setUseParentHandlers(true);
  }

  private NodeRuntime start() {
    NodeRuntime node = fixture.create(NodeFixture.options(3));
    node.events()
        .handler(
            event -> {
              if (event.getType().name().startsWith("ALARM")) {
                events.add(event);
              }
            });
    node.start();
    fixture.scheduler.run();
    return node;
  }

  private List<RaftAlarm> alarms(NodeRuntime node) {
    return status(node).getAlarms();
  }

  private RaftStatus status(NodeRuntime node) {
    Future<RaftStatus> status = node.status();
    fixture.scheduler.run();
    return new RaftStatus(new JsonObject(status.result().toJson().encode()));
  }

  @Test
  void the_status_has_the_current_containers_only_if_the_state_has_some() {
    NodeRuntime node = start();
    assertThat(status(node).toJson().fieldNames()).doesNotContain("containers");

    fixture.containers = List.of(new ObservedState.Container("orders", 2, 5_000_000_000L));
    assertThat(status(node).getContainers().encode())
        .isEqualTo("[{\"name\":\"orders\",\"rows\":2,\"bytes\":5000000000}]");
  }

  @Test
  void the_alarm_for_dropped_components_ends_ten_minutes_after_the_last_call() {
    NodeRuntime node = start();
    fixture.droppedComponents = "Line.note in 1 call";
    peers.pass(400_000);
    fixture.droppedComponents = "Line.note in 2 calls";
    peers.pass(400_000);
    assertThat(status(node).getAlarms())
        .extracting(alarm -> alarm.getCode() + ": " + alarm.getText())
        .containsExactly("COMPONENT_DROPPED: Line.note in 2 calls");

    peers.pass(220_000);

    assertThat(status(node).getAlarms()).isEmpty();
  }

  @Test
  void a_missing_leader_raises_one_alarm_with_the_cause_and_clears_it_once() {
    NodeRuntime node = start();
    peers.pass(3_000);
    assertThat(node.core().isLeader()).isTrue();
    peers.up.clear();
    peers.pass(60_000);

    RaftAlarm alarm = alarms(node).get(0);
    assertThat(alarm.getCode()).isEqualTo(RaftAlarm.NO_LEADER);
    assertThat(alarm.getText()).contains("no leader is known").contains("no contact with n2, n3");
    assertThat(alarm.getAgeMs()).isBetween(55_000L, 60_000L);
    assertThat(logged).hasSize(1);
    assertThat(logged.get(0))
        .startsWith("WARNING group 'default' on node 'n1'")
        .contains(alarm.getText());

    peers.up.add("n2");
    peers.pass(5_000);
    assertThat(alarms(node)).isEmpty();
    assertThat(logged).hasSize(2);
    assertThat(logged.get(1)).startsWith("INFO").endsWith("n1 leads");
    assertThat(events)
        .extracting(RaftEvent::getType)
        .containsExactly(RaftEventType.ALARM_RAISED, RaftEventType.ALARM_CLEARED);
    assertThat(events.get(0).getCause()).isEqualTo(alarm.getText());
  }

  @Test
  void the_alarm_for_a_missing_leader_names_a_slow_disk() {
    NodeRuntime node = start();
    fixture.diskIsStuck = true;
    peers.pass(40_000);

    assertThat(alarms(node))
        .filteredOn(alarm -> alarm.getCode().equals(RaftAlarm.NO_LEADER))
        .singleElement()
        .matches(alarm -> alarm.getText().contains("a write to the disk of n1 takes"));
  }

  @Test
  void members_that_start_one_after_the_other_raise_no_alarm_but_one_that_stays_alone_does() {
    peers.up.clear();
    NodeRuntime node = start();
    peers.pass(25_000);
    assertThat(logged).isEmpty();
    peers.pass(10_000);
    assertThat(alarms(node)).extracting(RaftAlarm::getCode).containsExactly(RaftAlarm.NO_LEADER);
  }

  @Test
  void a_restart_and_a_leader_change_raise_no_alarms() {
    NodeRuntime node = start();
    peers.pass(3_000);
    peers.up.remove("n2");
    peers.pass(15_000);
    peers.up.add("n2");
    peers.pass(3_000);
    peers.up.clear();
    peers.pass(5_000);
    peers.up.addAll(List.of("n2", "n3"));
    peers.pass(5_000);
    assertThat(node.core().isLeader()).isTrue();
    assertThat(logged).isEmpty();
    assertThat(events).isEmpty();
  }

  @Test
  void a_leader_reports_that_it_cannot_reach_a_member_and_that_it_can_again() {
    NodeRuntime node = start();
    peers.pass(3_000);
    peers.up.remove("n3");
    peers.pass(60_000);
    assertThat(alarms(node)).hasSize(1);
    RaftAlarm alarm = alarms(node).get(0);
    assertThat(alarm.getCode()).isEqualTo(RaftAlarm.PEER_UNREACHABLE);
    assertThat(alarm.getPeerId()).isEqualTo("n3");
    assertThat(alarm.getText()).contains("n3 cannot be reached at host3:7103");

    peers.up.add("n3");
    peers.pass(1_000);
    assertThat(alarms(node)).isEmpty();
    assertThat(logged).hasSize(2);
    assertThat(events).extracting(RaftEvent::getPeerId).containsExactly("n3", "n3");
  }

  @Test
  void optional_tls_and_an_untrusted_certificate_raise_their_own_alarms() {
    NodeRuntime node = start();
    fixture.trustTrouble = "not issued by a trusted authority";
    fixture.plainTextWarning = "TLS is optional";
    peers.pass(3_000);
    assertThat(alarms(node))
        .extracting(RaftAlarm::getCode)
        .containsExactlyInAnyOrder(RaftAlarm.CERTIFICATE_TRUST, RaftAlarm.TLS_OPTIONAL);

    fixture.trustTrouble = null;
    peers.pass(2_000);
    assertThat(alarms(node)).extracting(RaftAlarm::getText).containsExactly("TLS is optional");
  }

  @Test
  void a_certificate_that_expires_is_reported_once_while_everything_still_works() {
    NodeRuntime node = start();
    peers.pass(3_000);
    fixture.certificateTrouble = "the certificate in n1.crt expires on 2027-01-03: renew it";
    peers.pass(60_000);

    RaftAlarm alarm = alarms(node).get(0);
    assertThat(alarm.getCode()).isEqualTo(RaftAlarm.CERTIFICATE_EXPIRES);
    assertThat(alarm.getText()).isEqualTo(fixture.certificateTrouble);
    assertThat(node.core().isLeader()).isTrue();
    assertThat(logged).hasSize(1);

    fixture.certificateTrouble = null;
    peers.pass(2_000);
    assertThat(alarms(node)).isEmpty();
    assertThat(logged).hasSize(2);
  }

  @Test
  void a_state_machine_that_does_not_return_is_named_with_its_call_and_index_while_it_is_at_it() {
    NodeRuntime node = start();
    peers.pass(3_000);
    Promise<List<Buffer>> stuck = Promise.promise();
    fixture.stateMachine = batch -> stuck.future();
    Future<Buffer> result = fixture.apply(node, "a");
    peers.pass(7_000);

    RaftAlarm alarm = alarms(node).get(0);
    assertThat(alarm.getCode()).isEqualTo(RaftAlarm.STATE_MACHINE_SLOW);
    assertThat(alarm.getText())
        .contains("StateMachine.apply has not finished the commands from index 2 on");
    assertThat(alarm.getAgeMs()).isGreaterThan(6_000);

    stuck.complete(List.of(Buffer.buffer("done")));
    peers.pass(1_000);
    assertThat(alarms(node)).isEmpty();
    // The write that has waited raises and clears BACKLOG too.
    assertThat(logged).hasSize(4);
    assertThat(result.isComplete()).isTrue();
  }

  @Test
  void a_member_that_has_ended_has_no_alarms_of_its_own() {
    NodeRuntime node = start();
    peers.up.clear();
    peers.pass(35_000);
    assertThat(alarms(node)).hasSize(1);
    node.close();
    fixture.scheduler.run();
    assertThat(alarms(node)).isEmpty();
  }
}
