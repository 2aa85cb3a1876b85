package io.vertxraft.runtime.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftStatus;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.state.EvaluatingState;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.runtime.MemberGroup;
import io.vertxraft.runtime.NodeFixture;
import io.vertxraft.runtime.node.NodeRuntime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class EvaluationsTest {
  private static final long SECOND = 1_000_000_000L;

  private final NodeFixture fixture = new NodeFixture();

  /** The tasks of the state machine's context, which run only when the test says so. */
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();

  private static class Handlers extends DelegatingStateMachine implements EvaluatingState {
    private final int fromVersion;
    private final Runnable meanwhile;

    Handlers(StateMachine applier, int fromVersion, Runnable meanwhile) {
      super(applier);
      this.fromVersion = fromVersion;
      this.meanwhile = meanwhile;
    }

    @Override
    public boolean evaluatesAt(int applicationVersion) {
      return applicationVersion >= fromVersion;
    }

    @Override
    public void restart() {}

    @Override
    public Buffer evaluateDue(Moment at) {
      return null;
    }

    @Override
    public Buffer evaluate(Moment at, long sessionId, Buffer command, int bytesMax) {
      meanwhile.run();
      return Buffer.buffer("effects of " + command);
    }

    @Override
    public String evaluating() {
      return "the handler of Deposit";
    }
  }

  private NodeRuntime lead(Runnable duringEvaluation) {
    fixture.evaluating =
        applier -> new DelegatingStateMachine(new Handlers(applier, 0, duringEvaluation)) {};
    NodeRuntime node = fixture.lead(NodeFixture.options(1).setApplyTimeoutMs(1_000));
    fixture.stateMachineContext = tasks::add;
    return node;
  }

  private void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
      fixture.scheduler.run();
    }
  }

  private void pass(int seconds) {
    for (int i = 0; i < 10 * seconds; i++) {
      fixture.scheduler.advance(SECOND / 10);
    }
  }

  @Test
  void aCommandThatExpiresDuringItsEvaluationIsAppendedAndReleasesItsBudgetOnce() {
    NodeRuntime node = lead(() -> {});
    long lastIndex = fixture.diskLast();
    Future<Buffer> late = fixture.apply(node, "a");
    pass(2);
    assertThat(late.cause()).hasMessageContaining("may still be applied");
    assertThat(node.proposalsInFlight()).isOne();

    runTasks();

    assertThat(node.core().appliedIndex()).isEqualTo(lastIndex + 1);
    assertThat(node.proposalsInFlight()).isZero();
    Future<Buffer> next = fixture.apply(node, "b");
    assertThat(node.proposalsInFlight()).isOne();
    runTasks();
    assertThat(next.result()).hasToString("effects of b");
  }

  @Test
  void aStateThatAwaitsItsEntriesGetsTheNextBatchOnlyWhenTheyAreApplied() {
    fixture.evaluating =
        applier ->
            new Handlers(applier, 0, () -> {}) {
              @Override
              public boolean awaitsApply() {
                return true;
              }
            };
    NodeRuntime node = fixture.lead(NodeFixture.options(1));
    fixture.stateMachineContext = tasks::add;
    fixture.apply(node, "a");
    tasks.remove().run();
    fixture.scheduler.run();

    Future<Buffer> next = fixture.apply(node, "b");

    assertThat(tasks).as("only the task that applies a").hasSize(1);
    runTasks();
    assertThat(next.result()).hasToString("effects of b");
  }

  @Test
  void aSlowEvaluationRaisesAnAlarmWithItsSubject() {
    List<NodeRuntime> node = new ArrayList<>();
    List<RaftAlarm> alarms = new ArrayList<>();
    node.add(
        lead(
            () -> {
              pass(7);
              Future<RaftStatus> status = node.get(0).status();
              fixture.scheduler.run();
              alarms.addAll(status.result().getAlarms());
            }));

    fixture.apply(node.get(0), "a");
    runTasks();

    assertThat(alarms)
        .filteredOn(alarm -> alarm.getCode().equals(RaftAlarm.STATE_MACHINE_SLOW))
        .extracting(RaftAlarm::getText)
        .singleElement()
        .asString()
        .contains("the handler of Deposit has not returned on the leader");
  }

  /** Has more due work than fits into two batchs, and answers a command with its time. */
  private static final class Timers extends Handlers {
    private int due;

    Timers(StateMachine applier) {
      super(applier, 0, () -> {});
    }

    @Override
    public long wakeAtMs() {
      return due > 0 ? 1 : Long.MAX_VALUE;
    }

    @Override
    public Buffer evaluateDue(Moment at) {
      if (due == 0) {
        return null;
      }
      due--;
      return Buffer.buffer("timer");
    }

    @Override
    public Buffer evaluate(Moment at, long sessionId, Buffer command, int bytesMax) {
      due = command.toString().equals("schedule") ? 4 * Batch.CALLS_MAX : 0;
      return Buffer.buffer().appendLong(at.timeMs());
    }
  }

  @Test
  void aCommandBehindDueTimersGetsNoTimeFromBeforeItWasSent() {
    fixture.evaluating = Timers::new;
    NodeRuntime node = fixture.lead(NodeFixture.options(1));
    fixture.stateMachineContext = tasks::add;
    Future<Buffer> scheduled = fixture.apply(node, "schedule");
    while (fixture.diskLast() < Batch.CALLS_MAX) {
      if (!tasks.isEmpty()) {
        tasks.remove().run();
      }
      fixture.scheduler.advance(SECOND / 100);
    }
    pass(2);

    Future<Buffer> late = fixture.apply(node, "hold");
    runTasks();

    assertThat(late.result().getLong(0) - scheduled.result().getLong(0))
        .isGreaterThanOrEqualTo(2_000);
  }

  @Test
  void aBatchEndsAfterAFewMillisecondsButRunsAtLeastOneCall() {
    long[] now = {0};
    Handlers slow =
        new Handlers(StateMachine.witness(), 0, () -> now[0] += Batch.NANOS_MAX / 2) {
          int due = 3;

          @Override
          public Buffer evaluateBackground(Moment at) {
            now[0] += 2 * Batch.NANOS_MAX;
            return Buffer.buffer("background");
          }

          @Override
          public Buffer evaluateDue(Moment at) {
            now[0] += due > 0 ? Batch.NANOS_MAX / 2 : 0;
            return due-- > 0 ? Buffer.buffer("timer") : null;
          }
        };
    Envelope command =
        Envelope.ofUnsealed(Envelope.allocate(Envelope.Kind.COMMAND, false, false, 1, 1, 1, 4));
    List<String> done = new ArrayList<>();

    for (boolean hasBackgroundWork : List.of(false, false, false, true)) {
      Batch batch =
          new Batch(
              new EvaluatingState.Moment(1, 0, 0, 0, 1_000, 0, 0, 0, 0, false),
              new CommandEncoder(NodeFixture.options(1)),
              List.of(command, command, command),
              false,
              hasBackgroundWork);
      batch.run(slow, () -> now[0]);
      done.add(batch.due().size() + " due, " + batch.results().size() + " commands");
    }

    assertThat(done)
        .containsExactly(
            "2 due, 0 commands", "1 due, 1 commands", "0 due, 2 commands", "1 due, 1 commands");
  }

  @Test
  void aWriteWaitsOnlyForTheTimersThatWereDueWhenItArrived() {
    List<Long> fired = new ArrayList<>();
    fixture.evaluating =
        applier ->
            new Handlers(applier, 0, () -> {}) {
              long dueMs = Long.MAX_VALUE;

              @Override
              public long wakeAtMs() {
                return dueMs;
              }

              /** A timer is due every 5 ms, and takes 10 ms. */
              @Override
              public Buffer evaluateDue(Moment at) {
                if (dueMs > at.timeMs()) {
                  return null;
                }
                fired.add(dueMs);
                dueMs += 5;
                fixture.scheduler.advance(SECOND / 100);
                return Buffer.buffer("timer");
              }

              @Override
              public Buffer evaluate(Moment at, long sessionId, Buffer command, int bytesMax) {
                dueMs = Math.min(dueMs, at.timeMs() + 5);
                return Buffer.buffer().appendLong(at.timeMs()).appendLong(dueMs);
              }
            };
    NodeRuntime node = fixture.lead(NodeFixture.options(1));
    fixture.stateMachineContext = tasks::add;
    fixture.apply(node, "schedule");
    runTasksUntil(() -> fired.size() >= 100);
    long sentMs = fired.get(0) + 10L * fired.size();

    Future<Buffer> write = fixture.apply(node, "write");
    runTasksUntil(write::isComplete);

    assertThat(write.result().getLong(0)).isBetween(sentMs - 20, sentMs + 200);
    assertThat(write.result().getLong(8) - write.result().getLong(0)).isBetween(1L, 5L);
  }

  private void runTasksUntil(BooleanSupplier condition) {
    for (int steps = 0; !condition.getAsBoolean(); steps++) {
      assertThat(steps).isLessThan(5_000);
      if (tasks.isEmpty()) {
        fixture.scheduler.advance(SECOND / 1_000);
      } else {
        tasks.remove().run();
        fixture.scheduler.run();
      }
    }
  }

  @Test
  void aForwardedCommandThatWaitsForItsEvaluationMayBeRetriedAfterATransfer() {
    MemberGroup group = new MemberGroup();
    upgrade(group);
    group.advance(20_000);
    String leader = group.leader();
    NodeFixture leading = group.fixtures.get(leader);
    Executor context = leading.stateMachineContext;
    leading.stateMachineContext = tasks::add;
    Future<Buffer> forwarded = group.apply("n3", "a");

    group.nodes.get(leader).transferLeadership(leader.equals("n1") ? "n2" : "n1");
    group.advance(500);
    leading.stateMachineContext = context;
    tasks.forEach(context::execute);
    group.advance(2_000);

    assertThat(forwarded.cause())
        .isInstanceOfSatisfying(
            Rejected.class, e -> assertThat(e.reason()).isEqualTo(Rejected.Reason.NOT_LEADER));
  }

  @Test
  void anEvaluatedEnvelopeCannotBeForwarded() {
    byte[] command = Envelope.allocate(Envelope.Kind.COMMAND, false, false, 1, 1, 1, 4);
    CommandBodies.check(Envelope.ofUnsealed(command));

    assertThatThrownBy(
            () -> CommandBodies.check(Envelope.ofUnsealed(Envelope.evaluated(command, 0))))
        .isInstanceOf(CorruptEntryException.class)
        .hasMessageContaining("cannot be forwarded");
  }

  /** Restarts a member with a release that evaluates at version 1, or with the one before it. */
  private static void deploy(MemberGroup group, String id, int version) {
    group.fixtures.get(id).evaluating =
        version == 0 ? null : applier -> new Handlers(applier, 1, () -> {});
    group.fixtures.get(id).applicationVersion = version;
    group.restart(id);
  }

  private static void upgrade(MemberGroup group) {
    for (String id : List.of("n1", "n2", "n3")) {
      group.advance(10_000);
      deploy(group, id, 1);
    }
  }

  private static boolean hasSwitch(NodeFixture member) {
    return member.disk.stream()
        .anyMatch(
            entry ->
                entry.type() == EntryType.ENVELOPE
                    && Envelope.of(entry).kind() == Envelope.Kind.APPLICATION_VERSION);
  }

  @Test
  void aCommandThatARolledBackLeaderAppendsAfterTheSwitchHasNoEffect() {
    MemberGroup group = new MemberGroup();
    NodeFixture third = group.fixtures.get("n3");
    upgrade(group);
    group.network = (from, message) -> message instanceof AppendEntries ? null : message;
    group.advance(5_000);
    String leader = group.leader();
    String rolledBack = leader.equals("n1") ? "n2" : "n1";
    deploy(group, rolledBack, 0);
    group.advance(1_000);
    // The followers receive the switch, but do not learn that it is committed.
    group.network =
        (from, message) ->
            hasSwitch(third) || hasSwitch(group.fixtures.get(rolledBack)) ? null : message;
    group.advance(10_000);
    group.cutOff = leader;
    group.network =
        (from, message) ->
            message instanceof AppendEntries
                    || (from.equals("n3") && message instanceof PreVoteRequest)
                ? null
                : message;
    for (int i = 0; i < 1_000 && !group.nodes.get(rolledBack).core().isLeader(); i++) {
      group.advance(10);
    }
    group.apply(rolledBack, "unevaluated");
    group.network = (from, message) -> message;
    group.cutOff = null;
    group.advance(20_000);

    assertThat(third.disk).anyMatch(entry -> entry.type() == EntryType.COMMAND);
    assertThat(group.apply(group.leader(), "a").result()).hasToString("effects of a");
    group.advance(1_000);
    assertThat(group.states.get("n3")).containsExactly("effects of a");
  }
}
