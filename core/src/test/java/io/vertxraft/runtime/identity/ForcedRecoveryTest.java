package io.vertxraft.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipReport;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.SnapshotPostponedException;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.IndexGap;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.runtime.DirectoryGroup;
import io.vertxraft.runtime.ManualScheduler;
import io.vertxraft.runtime.MemorySnapshots;
import io.vertxraft.runtime.MemorySnapshots.Fault;
import io.vertxraft.runtime.MemorySnapshots.Step;
import io.vertxraft.runtime.NodeFixture;
import io.vertxraft.spi.StorageWrite;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The survivor of a forced recovery skips the indexes that the former group can have issued. */
class ForcedRecoveryTest {
  private static final int COMMANDS = 3;

  private final DirectoryGroup group = new DirectoryGroup("n1", "n2", "n3");
  private long gapEnd;

  /** The count after the gap. */
  private long continued;

  /** Applies a few commands, stops the group, and forces n1 to continue alone. */
  private void loseQuorum() {
    group.startAll();
    for (int i = 0; i < COMMANDS; i++) {
      group.increment("n1");
    }
    group.crash("n1", "n2", "n3");
    gapEnd = group.force("n1");
    continued = COMMANDS + gapEnd - group.directory("n1").diskLast();
  }

  private MemorySnapshots snapshots() {
    return group.directory("n1").snapshots;
  }

  private void startAndLead() {
    group.start("n1");
    group.until(() -> group.node("n1").core().isReady());
  }

  private long incrementWhenReady(String id) {
    group.await(group.node(id).whenReady());
    return group.increment(id);
  }

  private void add(String id) {
    group.start(id);
    Member member = DirectoryGroup.member(id);
    group.await(group.node("n1").changeMembership(new MembershipChange().add(member)));
  }

  @Test
  void commandsAreHeldUntilTheGapAndThenAppliedInOrder() {
    loseQuorum();
    snapshots().fault(Step.SYNC, Fault.HANGS);
    startAndLead();
    long lastIndex = group.directory("n1").diskLast();
    Future<Void> ready = group.node("n1").whenReady();
    Future<Buffer> first = group.submit("n1", "a");
    Future<Buffer> second = group.submit("n1", "b");

    group.advance(3_000);
    assertThat(List.of(ready, first, second)).noneMatch(Future::isComplete);
    assertThat(group.directory("n1").diskLast()).isEqualTo(lastIndex);
    snapshots().noFaults();
    snapshots().release();

    assertThat(group.await(first).getLong(0)).isEqualTo(continued + 1);
    assertThat(group.await(second).getLong(0)).isEqualTo(continued + 2);
    assertThat(ready.succeeded()).isTrue();
    assertThat(group.counter("n1").index).isGreaterThan(gapEnd);
    assertThat(gapEnd).isGreaterThan(IndexGap.INDEXES_MIN);
    assertThat(group.node("n1").core().term()).isGreaterThan(1_000_000);
  }

  @ParameterizedTest
  @CsvSource({
    "SAVE, false",
    "RENAME, false",
    "VERIFY, false",
    "OPEN, false",
    "RENAME, true",
    "VERIFY, true",
    "OPEN, true"
  })
  void aCrashAtAnyStepOfTheSnapshotSkipsOnce(Step step, boolean durable) {
    group.stateMachines = counter -> counter.isDurable = durable;
    loseQuorum();
    snapshots().fault(step, Fault.DIES);
    group.start("n1");
    group.advance(2_000);
    assertThat(snapshots().calls).containsKey(step);

    group.crash("n1");
    group.start("n1");

    assertThat(incrementWhenReady("n1")).isEqualTo(continued + 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restartsAfterTheGapSkipNothingMore(boolean durable) {
    group.stateMachines = counter -> counter.isDurable = durable;
    loseQuorum();
    group.start("n1");
    group.await(group.node("n1").whenReady());

    for (int restart = 1; restart <= 3; restart++) {
      group.crash("n1");
      group.start("n1");
      assertThat(incrementWhenReady("n1")).isEqualTo(continued + restart);
      if (restart == 2) {
        group.await(group.node("n1").snapshot());
      }
    }

    assertThat(snapshots().list().get(0).skippedIndexes()).isZero();
  }

  @Test
  void aFailingSaveIsRetried() {
    loseQuorum();
    snapshots().fault(Step.SYNC, Fault.FAILS);
    group.start("n1");
    Future<Void> ready = group.node("n1").whenReady();
    group.until(() -> snapshots().calls.getOrDefault(Step.SYNC, 0) == 2);
    assertThat(ready.isComplete()).isFalse();

    snapshots().noFaults();

    assertThat(incrementWhenReady("n1")).isEqualTo(continued + 1);
  }

  static Stream<Named<Supplier<Future<Void>>>> unsavable() {
    return Stream.of(
        Named.of("fails", () -> Future.failedFuture("a shared object")),
        Named.of("postpones", () -> Future.failedFuture(new SnapshotPostponedException("later"))),
        Named.of("hangs", () -> Promise.<Void>promise().future()));
  }

  @ParameterizedTest
  @MethodSource("unsavable")
  void aSurvivorThatCannotSaveServesAndSkipsOnceItCan(Supplier<Future<Void>> saving) {
    group.options = options -> options.getSnapshots().setSaveTimeoutMs(500);
    loseQuorum();
    group.stateMachines = counter -> counter.saving = saving;
    startAndLead();
    Future<Buffer> held = group.submit("n1", "+");
    group.until(() -> group.alarms("n1").contains(RaftAlarm.SNAPSHOT_FAILING));
    assertThat(group.alarmTexts("n1")).contains("the forced recovery waits", "serves without it");

    assertThat(group.await(held).getLong(0)).isEqualTo(COMMANDS + 1);
    assertThat(incrementWhenReady("n1")).isEqualTo(COMMANDS + 2);
    group.advance(1_000);
    assertThat(group.alarmTexts("n1")).doesNotContain("the forced recovery waits");
    assertThat(group.await(group.node("n1").history()))
        .anyMatch(event -> String.valueOf(event.getCause()).contains("may issue indexes"));

    group.crash("n1");
    group.stateMachines = counter -> {};
    group.start("n1");
    assertThat(incrementWhenReady("n1")).isEqualTo(continued + 3);
  }

  @Test
  void aRecoveryWhoseTermHasNoFloorServesWithoutAGapOnlyOnceItIsRepeated() {
    long nowMs = group.wallMs;
    group.wallMs = 0;
    loseQuorum();
    group.stateMachines = counter -> counter.saving = () -> Future.failedFuture("a shared object");
    group.start("n1");
    Future<Void> ready = group.node("n1").whenReady();
    group.advance(20_000);
    assertThat(ready.isComplete()).isFalse();
    assertThat(group.alarmTexts("n1")).contains("repeat force-members");

    group.crash("n1");
    group.wallMs = nowMs;
    group.force("n1");
    group.start("n1");

    assertThat(incrementWhenReady("n1")).isEqualTo(COMMANDS + 1);
  }

  @Test
  void onlyAForcedEntryWhoseTermHasAFloorHasTheVersionThatEarlierReleasesRefuse() {
    long nowMs = group.wallMs;
    group.wallMs = 0;
    loseQuorum();
    List<LogEntry> log = group.directory("n1").disk;
    assertThat(log.get(log.size() - 1).payload().get()).isEqualTo((byte) 1);

    group.wallMs = nowMs;
    group.force("n1");

    assertThat(log.get(log.size() - 1).payload().get()).isEqualTo((byte) 2);
  }

  @Test
  void aSaveThatFailsOnlyOnceStillSkips() {
    loseQuorum();
    group.stateMachines = counter -> counter.saving = () -> Future.failedFuture("busy");
    group.start("n1");
    group.until(() -> group.alarms("n1").contains(RaftAlarm.SNAPSHOT_FAILING));

    group.counter("n1").saving = null;

    assertThat(incrementWhenReady("n1")).isEqualTo(continued + 1);
  }

  @Test
  void nothingIsAcknowledgedWhileASnapshotOfTheGapMayStillReachTheDisk() {
    group.options = options -> options.getSnapshots().setSaveTimeoutMs(500);
    loseQuorum();
    snapshots().fault(Step.SYNC, Fault.HANGS);
    group.start("n1");
    group.until(() -> group.alarms("n1").contains(RaftAlarm.SNAPSHOT_FAILING));
    group.counter("n1").saving = () -> Future.failedFuture("busy");
    Future<Void> ready = group.node("n1").whenReady();

    group.advance(20_000);
    assertThat(ready.isComplete()).isFalse();
    assertThat(group.alarmTexts("n1")).contains("the forced recovery waits", "repair the disk");

    group.counter("n1").saving = null;
    snapshots().noFaults();
    snapshots().release();
    assertThat(incrementWhenReady("n1")).isEqualTo(continued + 1);
  }

  @Test
  void aSurvivorWithASnapshotOfItsLastEntrySkips() {
    group.startAll().increment("n1");
    group.await(group.node("n1").snapshot());
    group.crash("n1", "n2", "n3");
    gapEnd = group.force("n1");
    group.start("n1");

    assertThat(incrementWhenReady("n1")).isGreaterThan(IndexGap.INDEXES_MIN);
    assertThat(group.counter("n1").index).isGreaterThan(gapEnd);
  }

  @Test
  void aSecondRecoveryBeforeTheGapSkipsBoth() {
    loseQuorum();
    long secondEnd = group.force("n1");
    group.start("n1");

    assertThat(incrementWhenReady("n1")).isGreaterThan(continued + IndexGap.INDEXES_MIN - 2);
    assertThat(group.counter("n1").index).isGreaterThan(secondEnd);
  }

  @Test
  void aNewApplicationVersionIsInForceAfterTheGap() {
    loseQuorum();
    group.stateMachines = counter -> counter.version = 1;
    group.start("n1");

    assertThat(incrementWhenReady("n1")).isEqualTo(continued + 1);
    assertThat(group.status("n1").getEffectiveApplicationVersion()).isEqualTo(1);
  }

  @Test
  void aMemberThatIsAddedAfterwardsGetsTheSameState() {
    loseQuorum();
    group.forbid(RaftAlarm.MEMBERS_UNBOUND);
    group.start("n1");
    incrementWhenReady("n1");

    add("n4");

    assertThat(incrementWhenReady("n4")).isEqualTo(continued + 2);
    group.until(() -> group.counter("n4").count == continued + 2);
  }

  @Test
  void noMemberIsAddedBeforeTheGap() {
    loseQuorum();
    snapshots().fault(Step.SYNC, Fault.HANGS);
    startAndLead();
    group.start("n4");
    Member n4 = DirectoryGroup.member("n4");

    Future<MembershipReport> unused =
        group.node("n1").changeMembership(new MembershipChange().add(n4));
    group.advance(3_000);

    assertThat(group.node("n1").core().configuration().members()).containsExactly("n1");
  }

  @Test
  void aStateMachineWithoutSnapshotsContinuesWithoutAGap() {
    group.stateMachines = counter -> counter.hasSnapshots = false;
    loseQuorum();
    group.start("n1");
    assertThat(incrementWhenReady("n1")).isEqualTo(COMMANDS + 1);
    assertThat(group.await(group.node("n1").history()))
        .anyMatch(event -> String.valueOf(event.getCause()).contains("may issue indexes"));

    group.crash("n1");
    group.start("n1");

    assertThat(incrementWhenReady("n1")).isEqualTo(COMMANDS + 2);
  }

  @Test
  void aStateMachineThatGainsSnapshotsSkipsOnlyAfterItsWholeLog() {
    group.stateMachines = counter -> counter.hasSnapshots = false;
    loseQuorum();
    group.start("n1");
    incrementWhenReady("n1");
    for (int i = 0; i < 3_000; i++) {
      group.submit("n1", "+");
    }
    long acknowledged = group.increment("n1");

    group.crash("n1");
    ManualScheduler clock = group.directory("n1").scheduler;
    group.stateMachines =
        counter ->
            counter.delay = () -> Future.future(due -> clock.schedule(50_000_000, due::complete));
    group.start("n1");
    long count = incrementWhenReady("n1");

    long skipped = group.directory("n1").snapshots.list().get(0).skippedIndexes();
    assertThat(skipped).isPositive();
    assertThat(count - skipped).isEqualTo(acknowledged + 1);
  }

  @Test
  void aGroupWithoutSnapshotsShrinksToAMemberThatJoinedAfterTheRecovery() {
    group.stateMachines = counter -> counter.hasSnapshots = false;
    loseQuorum();
    group.start("n1");
    incrementWhenReady("n1");
    add("n4");
    assertThat(group.await(group.node("n4").snapshot()).getOutcome())
        .isEqualTo(SnapshotOutcome.SKIPPED_UNSUPPORTED);

    group.await(group.node("n1").changeMembership(new MembershipChange().remove("n1")));
    group.advance(5_000);

    assertThat(group.increment("n4")).isEqualTo(COMMANDS + 2);
  }

  @Test
  void aFailureThatNamesNoEntryCannotBeSkipped() {
    loseQuorum();
    group.stateMachines = counter -> counter.failure = "a bug";
    group.start("n1");
    group.until(() -> group.status("n1").getFailure() != null && !group.leaders().isEmpty());
    RaftStatus failed = group.status("n1");
    assertThat(failed.getStuckIndex()).isZero();

    assertThat(
            group.failureOf(
                group.node("n1").skipEntry(failed.getStuckIndex(), failed.getStuckTerm())))
        .hasMessageContaining("names no entry")
        .hasMessageContaining("applyEntriesMax = 1");
  }

  @Test
  void aDecisionOfAnEarlierReleaseToSkipEntryZeroHasNoEffect() {
    loseQuorum();
    NodeFixture directory = group.directory("n1");
    long term = directory.disk.get(directory.disk.size() - 1).term() + 1;
    LogEntry decision =
        new EntryCodec("default")
            .seal(Envelope.skip(0, 0), directory.diskLast() + 1, term, EntryType.ENVELOPE);
    directory.store(new StorageWrite(new HardState(term, "n1"), null, 0, List.of(decision)));

    group.start("n1");

    assertThat(incrementWhenReady("n1")).isEqualTo(continued + 1);
  }
}
