package io.vertxraft.scenarios.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.scenarios.ApplicationGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Log time, wake-ups and session expiry, in virtual time. */
class LogTimeTest {
  /** A command is a delay in milliseconds, after which the alarm rings once. */
  private static final class Alarm implements StateMachine {
    final List<String> wakeUps = new ArrayList<>();
    final List<Long> endedSessions = new ArrayList<>();
    final boolean wantsEnds;
    long dueMs = Long.MAX_VALUE;
    long rungAtMs;
    long lastMs;

    Alarm(boolean wantsEnds) {
      this.wantsEnds = wantsEnds;
    }

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      return Future.succeededFuture(batch.stream().map(this::apply).toList());
    }

    private Buffer apply(Command command) {
      lastMs = command.timeMs();
      if (dueMs <= lastMs) {
        rungAtMs = dueMs;
        dueMs = Long.MAX_VALUE;
      }
      if (command.isWakeUp()) {
        wakeUps.add(command.index() + "@" + lastMs);
      } else if (command.isSessionEnd()) {
        endedSessions.add(command.sessionId());
      } else if (command.payloadBytes() > 0) {
        dueMs = lastMs + Long.parseLong(command.payload().toString());
      }
      return Buffer.buffer(Long.toString(lastMs));
    }

    @Override
    public long wakeAtMs() {
      return dueMs;
    }

    @Override
    public boolean wantsSessionEnds() {
      return wantsEnds;
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      return writer.write(Buffer.buffer().appendLong(dueMs));
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return reader.load(bytes -> dueMs = bytes.getLong(0));
    }
  }

  private final ApplicationGroup group = new ApplicationGroup();
  private final Map<String, Alarm> alarms = new TreeMap<>();

  private Alarm newAlarm(String id, boolean wantsEnds) {
    alarms.put(id, new Alarm(wantsEnds));
    return alarms.get(id);
  }

  private void start(boolean wantsEnds) {
    group.options.setReplicaCheckIntervalMs(0);
    group.startAll(id -> newAlarm(id, wantsEnds));
  }

  /** Applies a command that carries the time, and returns that time. */
  private long timed(String command) {
    Future<List<Buffer>> replies =
        group.node(group.leader()).applyAll(List.of(Buffer.buffer(command)));
    return Long.parseLong(group.await(replies).get(0).toString());
  }

  private long realMs() {
    return TimeUnit.NANOSECONDS.toMillis(group.world.loop().nowNanos());
  }

  private long lastIndex() {
    return group.node(group.leader()).core().log().lastIndex();
  }

  private boolean hasRung() {
    return alarms.values().stream().anyMatch(alarm -> alarm.rungAtMs > 0);
  }

  @Test
  void everyMemberIsWokenAtTheSameIndexAndOnTime() {
    start(false);
    long begun = realMs();
    long setAt = timed("3000");
    group.until(this::hasRung);
    assertThat(realMs() - begun).isBetween(2_990L, 3_100L);
    group.run(1_000);
    assertThat(alarms.get("n1").wakeUps).hasSize(1);
    assertThat(alarms.values())
        .allSatisfy(
            alarm -> {
              assertThat(alarm.rungAtMs).isEqualTo(setAt + 3_000);
              assertThat(alarm.wakeUps).isEqualTo(alarms.get("n1").wakeUps);
            });
  }

  @Test
  void aLoneVoterIsWoken() {
    group.options.setMembers(List.of(ApplicationGroup.member("n1")));
    group.start("n1", newAlarm("n1", false));
    group.until(() -> group.leader() != null);
    long begun = realMs();
    timed("5000");
    group.until(this::hasRung);
    assertThat(realMs() - begun).isBetween(4_990L, 5_100L);
  }

  @Test
  void anIdleGroupAppendsNothing() {
    start(true);
    timed("");
    long before = lastIndex();
    group.run(30_000);
    assertThat(lastIndex()).isEqualTo(before);
  }

  /** Sends plain commands until a condition holds, and awaits none of them. */
  private void streamUntil(BooleanSupplier condition) {
    for (int i = 0; i < 5_000 && !condition.getAsBoolean(); i++) {
      group.node("n1").apply(Buffer.buffer());
      group.run(2);
    }
  }

  @ParameterizedTest
  @CsvSource({"n1, false", "n1, true", "n2, false", "n2, true"})
  void aTimerThatAPlainCommandStartsAfterAnIdlePeriodIsOnTime(String via, boolean logHasTime) {
    start(false);
    if (logHasTime) {
      timed("");
    }
    group.run(5_000);
    long begun = realMs();
    group.apply(via, "3000");
    group.until(this::hasRung);
    assertThat(realMs() - begun).isBetween(2_980L, 3_100L);
  }

  @Test
  void aStampInTheBatchOfAPlainCommandDoesNotEndItsTimer() {
    start(false);
    group.run(5_000);
    long begun = realMs();
    group.node("n1").apply(Buffer.buffer("3000"));
    timed("");
    group.until(this::hasRung);
    assertThat(realMs() - begun).isBetween(2_980L, 3_100L);
  }

  @Test
  void aTimerIsOnTimeInAStreamOfPlainCommands() {
    start(false);
    long begun = realMs() + 4_000;
    streamUntil(() -> realMs() >= begun);
    group.node("n1").apply(Buffer.buffer("3000"));
    streamUntil(this::hasRung);
    assertThat(realMs() - begun).isBetween(2_980L, 3_100L);
  }

  @Test
  void aSessionExpiresInAStreamOfPlainCommands() {
    start(true);
    group.await(group.node("n3").session(new SessionOptions().setKeptMs(4_000)));
    group.crash("n3");
    long crashed = realMs();
    streamUntil(() -> !alarms.get("n2").endedSessions.isEmpty());
    assertThat(realMs() - crashed).isBetween(3_900L, 4_300L);
  }

  @Test
  void aPlainCommandSeesTheTimeWithoutAnAdditionalEntry() {
    start(false);
    long stamped = timed("");
    long before = lastIndex();
    group.run(2_000);
    assertThat(Long.parseLong(group.apply("n1", "")) - stamped).isBetween(2_000L, 2_100L);
    assertThat(lastIndex()).isEqualTo(before + 1);
  }

  @Test
  void plainCommandsAloneWriteNoTimeIntoTheLog() {
    start(false);
    long before = lastIndex();
    for (String via : ApplicationGroup.IDS) {
      group.run(2_000);
      assertThat(group.apply(via, "")).isEqualTo("0");
    }
    assertThat(lastIndex()).isEqualTo(before + 3);
  }

  @Test
  void leaderChangesDoNotRestartALongWait() {
    start(false);
    long begun = realMs();
    timed("40000");
    for (String next : List.of("n2", "n3", "n1")) {
      group.run(11_000);
      group.lead(next);
    }
    group.until(this::hasRung);
    assertThat(realMs() - begun).isBetween(40_000L, 44_000L);
  }

  @Test
  void aWakeUpSurvivesASnapshotAndARestartOfTheGroup() {
    start(false);
    timed("20000");
    group.run(10_000);
    ApplicationGroup.IDS.forEach(id -> group.await(group.node(id).snapshot()));
    ApplicationGroup.IDS.forEach(group::crash);
    group.run(600_000);
    long restarted = realMs();
    ApplicationGroup.IDS.forEach(id -> group.start(id, newAlarm(id, false)));
    group.until(this::hasRung);
    assertThat(realMs() - restarted).isBetween(10_000L, 14_000L);
  }

  @Test
  void wakeUpsThatAreAlwaysDueKeepTheirDistance() {
    List<Long> times = new ArrayList<>();
    group.startAll(
        id ->
            new DelegatingStateMachine(
                StateMachine.of(
                    command -> {
                      if (id.equals("n1")) {
                        times.add(command.timeMs());
                      }
                      return null;
                    })) {
              @Override
              public long wakeAtMs() {
                return 0;
              }
            });
    group.run(100);
    times.clear();
    group.run(2_000);
    assertThat(times).hasSizeBetween(50, 101);
  }

  @Test
  void theSessionOfADeadClientExpiresWithoutOtherSessions() {
    start(true);
    RaftSession session =
        group.await(group.node("n3").session(new SessionOptions().setKeptMs(4_000)));
    group.crash("n3");
    long crashed = realMs();
    group.until(() -> !alarms.get("n2").endedSessions.isEmpty());
    assertThat(realMs() - crashed).isBetween(3_900L, 4_300L);
    assertThat(alarms.get("n2").endedSessions).containsExactly(session.id());
    assertThat(alarms.get("n2").wakeUps).isEmpty();
  }

  @Test
  void aPauseOfAllMembersEndsNoSession() {
    start(true);
    RaftSession session =
        group.await(group.node("n1").session(new SessionOptions().setKeptMs(4_000)));
    long before = timed("");
    ApplicationGroup.IDS.forEach(
        id -> group.world.machine(id).freeze(TimeUnit.SECONDS.toNanos(30)));
    group.run(35_000);
    assertThat(timed("") - before).isLessThan(6_000);
    group.await(session.apply(Buffer.buffer()));
    assertThat(alarms.get("n1").endedSessions).isEmpty();
  }

  @Test
  void aPauseOfALoneVoterEndsNoSession() {
    group.options.setMembers(List.of(ApplicationGroup.member("n1")));
    group.start("n1", newAlarm("n1", true));
    RaftSession session =
        group.await(group.node("n1").session(new SessionOptions().setKeptMs(4_000)));
    group.world.machine("n1").freeze(TimeUnit.SECONDS.toNanos(30));
    group.run(35_000);
    group.await(session.apply(Buffer.buffer()));
    assertThat(alarms.get("n1").endedSessions).isEmpty();
  }
}
