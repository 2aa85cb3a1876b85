package io.vertxraft.app.scenarios.large;

import static io.vertxraft.app.scenarios.large.Node.require;
import static io.vertxraft.app.scenarios.large.Node.runAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.impl.model.OperatorCalls;
import io.vertxraft.app.scenarios.large.Shop.Careless;
import io.vertxraft.app.scenarios.large.Shop.CarelessRead;
import io.vertxraft.app.scenarios.large.Shop.Clear;
import io.vertxraft.app.scenarios.large.Shop.Count;
import io.vertxraft.app.scenarios.large.Shop.Fill;
import io.vertxraft.app.scenarios.large.Shop.Find;
import io.vertxraft.app.scenarios.large.Shop.First;
import io.vertxraft.app.scenarios.large.Shop.IgnoringCase;
import io.vertxraft.app.scenarios.large.Shop.Order;
import io.vertxraft.app.scenarios.large.Shop.Put;
import io.vertxraft.app.scenarios.large.Shop.Send;
import io.vertxraft.app.scenarios.large.Shop.WithCustomers;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.impl.layers.ReadFailure;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.state.StateBudget;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A state that exceeds its heap limit, between one leader's entries and its files. */
class LargeStateTest {
  private static final RaftModel<First> FIRST = Shop.release(First.class);

  /** An order and its index entry count about 215 bytes. */
  private static final int MANY = 7_000;

  private static final int STEP = 20;

  private final Node<First> leader = new Node<>(FIRST);

  private void fill(int orders, String note) {
    for (int from = 0; from < orders; from += STEP) {
      leader.apply(new Fill(from, from + STEP, note));
      assertThat(leader.budget.bytes()).isLessThan(Node.HEAP_BYTES);
    }
  }

  private static int formatOf(MemorySnapshot snapshot) {
    return snapshot.reader().read(RowIndex.FILE).result().toJsonObject().getInteger("format");
  }

  @Test
  void aStateThatFitsWritesNoLayerAndKeepsItsSnapshotFormat() {
    fill(200, "a");

    assertThat(formatOf(leader.snapshot())).isEqualTo(1);
    assertThat(leader.volume.written).isZero();
    assertThat(leader.mayBlock).isFalse();
  }

  @Test
  void aGroupThatCanRollBackRefusesGrowthAndFreezesOnceItIsFinalized() {
    leader.formatVersion = 4;

    assertThatThrownBy(() -> fill(MANY, "a"))
        .hasMessageContainingAll("that n1 allows", "rows can move to disk", "finalize-upgrade");
    assertThat(leader.volume.written).isZero();

    leader.formatVersion = 5;
    fill(1_000, "a");
    assertThat(leader.read(new Count("a"))).isEqualTo(1_000);
  }

  @Test
  void aStateGrowsToTwentyTimesItsLimitAndEveryMemberGetsTheSameFiles() {
    fill(MANY, "a");
    Node<First> follower = new Node<>(FIRST);
    leader.log.forEach(command -> require(follower.machine.apply(List.of(command))));
    Node<First> restarted = leader.then(FIRST);

    assertThat(leader.machine.rows().totalBytes()).isGreaterThan(20 * Node.HEAP_BYTES);
    assertThat(formatOf(leader.snapshot())).isEqualTo(2);
    for (Node<First> each : List.of(leader, follower, restarted)) {
      assertThat(each.mayBlock).isTrue();
      assertThat(each.volume.hashes()).isEqualTo(leader.volume.hashes());
      assertThat(each.machine.fullHash()).isEqualTo(leader.machine.fullHash());
      assertThat(each.budget.bytes()).isEqualTo(leader.budget.bytes());
      assertThat(each.machine.state().orders().size()).isEqualTo(MANY);
      assertThat(each.read(new Count("a"))).isEqualTo(MANY);
      assertThat(each.read(new Find("user17@example.com"))).isEqualTo(Shop.order(17, "a"));
    }
    assertThatThrownBy(() -> restarted.apply(new Put(-1, Shop.order(17, "b"))))
        .isInstanceOf(CommandRefusedException.class)
        .hasMessageContaining("byEmail");
  }

  @Test
  void aLoadReadsOnlyTheChangesAndBuildsOnlyTheIndexesThatDiffer() {
    fill(MANY, "a");
    leader.apply(new Put(-1, new Order("USER3@example.com", 3, "b")));

    Node<First> same = leader.then(FIRST);
    Node<WithCustomers> added = leader.then(Shop.release(WithCustomers.class));
    Node<IgnoringCase> changed = leader.then(Shop.release(IgnoringCase.class));

    assertThat(same.volume.written).isZero();
    assertThat(same.volume.reads).as("of about 2,500 blocks").isLessThan(100);
    assertThat(added.volume.hashes()).containsAll(leader.volume.hashes());
    assertThat(added.budget.bytes()).isEqualTo(leader.budget.bytes());
    assertThat(added.machine.state().byCustomer().withPrefix(3).size()).isEqualTo(MANY / 7 + 1);
    assertThat(changed.read(new Find("User17@example.com"))).isEqualTo(Shop.order(17, "a"));
    assertThat(changed.machine.reports().duplicates()).contains("byEmail has 1");
    assertThat(added.then(FIRST).volume.hashes()).isEqualTo(leader.volume.hashes());
  }

  @Test
  void aFailedReadNeverBecomesTheOutcomeOfAHandlerThatCatchesIt() {
    fill(MANY, "a");
    Node<First> reader = leader.then(FIRST);
    leader.volume.isUnreadable = true;
    reader.volume.isUnreadable = true;

    assertThatThrownBy(() -> leader.apply(new Careless(5))).isInstanceOf(ReadFailure.class);
    Future<Boolean> reply = reader.query(new CarelessRead(5));
    runAll(reader.coldQueries);

    assertThat(reply.cause()).isInstanceOf(Rejected.class).hasMessageContaining("another member");
    assertThat(leader.volume.isReported && reader.volume.isReported).isTrue();
  }

  @Test
  void onlyAQueryThatMissesTheCacheLeavesTheContextAndOnlyALongOneWaitsForOthers() {
    fill(MANY, "a");
    Node<First> cold = leader.then(FIRST);
    cold.volume.reads = 0;

    Future<Boolean> first = cold.query(new CarelessRead(5));
    assertThat(cold.volume.reads).isZero();
    runAll(cold.coldQueries);
    assertThat(first.result()).isTrue();
    assertThat(cold.query(new CarelessRead(5)).result()).isTrue();

    Future<Long> scan = cold.query(new Count("a"));
    runAll(cold.coldQueries);
    assertThat(cold.longQueries).hasSize(1);
    runAll(cold.longQueries);
    assertThat(scan.result()).isEqualTo(MANY);
  }

  @Test
  void aLongQueryKeepsTheFilesOfItsStateUntilItEnds() {
    fill(2_000, "a");
    Future<Long> scan = leader.query(new Count("a"));
    fill(2_000, "b");
    int whileHeld = leader.volume.existing.size();

    runAll(leader.coldQueries);
    runAll(leader.longQueries);

    assertThat(scan.result()).isEqualTo(2_000);
    assertThat(leader.volume.existing).hasSizeLessThan(whileHeld);
    leader.apply(new Clear(0, 2_000));
    assertThat(leader.volume.existing).isEmpty();
  }

  /** Returns the first batch that is not applied at once. */
  private Future<?> fillUntilWritesWait() {
    for (int from = 0; from < MANY; from += STEP) {
      Future<?> batch = leader.submit(new Fill(from, from + STEP, "b"));
      if (!batch.isComplete()) {
        return batch;
      }
    }
    throw new AssertionError("no write has waited");
  }

  @Test
  void writesAndSnapshotsWaitForASlowFlushInsteadOfFillingTheHeap() {
    leader.delaysFlushes = true;
    Future<?> batch = fillUntilWritesWait();
    int stored = leader.machine.state().orders().size();
    assertThat(leader.machine.rows().totalBytes())
        .isBetween(Node.HEAP_BYTES * 3 / 4, Node.HEAP_BYTES * 5 / 4);
    MemorySnapshot snapshot = new MemorySnapshot(leader.log.size(), 0);
    Future<Void> saved = leader.machine.saveSnapshot(snapshot.writer());
    assertThat(saved.isComplete()).isFalse();

    runAll(leader.flushes);

    require(batch);
    require(saved);
    Node<First> restarted = new Node<>(FIRST);
    require(restarted.machine.loadSnapshot(snapshot.reader()));
    assertThat(restarted.read(new Count("b"))).isEqualTo(stored);
  }

  @Test
  void aFlushOnAFullDiskCancelsLongQueriesAndIsRepeated() {
    fill(2_000, "a");
    Future<Long> scan = leader.query(new Count("a"));
    leader.volume.space = Promise.promise();

    Future<?> batch = fillUntilWritesWait();
    runAll(leader.coldQueries);
    runAll(leader.longQueries);
    leader.volume.space.complete();

    assertThat(scan.cause()).hasMessageContaining("full disk");
    require(batch);
    assertThat(leader.read(new Count("a")) + leader.read(new Count("b"))).isEqualTo(2_000);
  }

  @Test
  void aSnapshotThatReplacesAStateDuringItsFlushLeavesOnlyItsOwnFiles() {
    fill(2_000, "a");
    Node<First> follower = new Node<>(FIRST);
    follower.delaysFlushes = true;
    for (int i = 0; follower.flushes.isEmpty(); i++) {
      require(follower.machine.apply(List.of(leader.log.get(i))));
    }

    require(follower.machine.loadSnapshot(leader.snapshot().reader()));
    runAll(follower.flushes);

    assertThat(follower.volume.hashes()).isEqualTo(leader.volume.hashes());
    assertThat(follower.read(new Count("a"))).isEqualTo(2_000);
  }

  @Test
  void aRangeWhoseRemovalsExceedTheHeapIsRefusedWithoutAnEffect() {
    fill(MANY, "a");

    assertThatThrownBy(() -> leader.apply(new Clear(1, MANY)))
        .hasMessageContainingAll("clearing 6999 rows", "smaller ranges", "no effect");

    leader.apply(new Clear(1, 51));
    assertThat(leader.read(new Count("a"))).isEqualTo(MANY - 50);
  }

  @Test
  void aStateAtTheLimitOfItsVolumeRefusesOnlyGrowth() {
    leader.budget.totalLimit(new StateBudget.Limit("n2", 4 * Node.HEAP_BYTES));

    assertThatThrownBy(() -> fill(MANY, "a")).hasMessageContaining("the volume of n2");

    int stored = leader.machine.state().orders().size();
    fill(stored, "b");
    for (int id = 0; id < stored / 2; id++) {
      leader.apply(new Put(id, null));
    }
    fill(stored, "c");
    assertThat(leader.read(new Count("c"))).isEqualTo(stored);
  }

  @Test
  void aStateWithFilesGoesOnFreezingWhileAMemberHasStatedNoVolume() {
    fill(2_000, "a");
    leader.budget.totalLimit(new StateBudget.Limit("n2", 0));

    fill(2_000, "b");

    assertThat(leader.read(new Count("b"))).isEqualTo(2_000);
  }

  @Test
  void aLeaderEvaluatesNoFurtherBatchUntilItHasAppliedAFreeze() {
    leader.delaysFlushes = true;
    Future<?> batch = fillUntilWritesWait();
    leader.budget.limit(new StateBudget.Limit("n1", 2_048));
    Buffer freeze = leader.machine.evaluation().evaluateDue(leader.moment());
    assertThat(leader.machine.evaluation().awaitsApply()).isTrue();

    runAll(leader.flushes);
    require(batch);
    assertThat(leader.machine.evaluation().awaitsApply()).isTrue();
    require(leader.commit(List.of(freeze)));

    assertThat(leader.machine.evaluation().awaitsApply()).isFalse();
  }

  @Test
  void clearingAllRowsBesideAReaderDoesNotReadThem() {
    fill(MANY, "a");
    Future<Long> scan = leader.query(new Count("a"));
    leader.volume.reads = 0;

    leader.apply(new Clear(0, MANY));

    assertThat(leader.volume.reads).isLessThan(50);
    runAll(leader.coldQueries);
    runAll(leader.longQueries);
    assertThat(scan.result()).isEqualTo(MANY);
  }

  @Test
  void aQueryThatOutlivesItsStateStillFailsWithItsRead() {
    fill(MANY, "a");
    Node<First> reader = leader.then(FIRST);
    Future<Boolean> reply = reader.query(new CarelessRead(5));
    require(reader.machine.loadSnapshot(leader.snapshot().reader()));
    reader.volume.isUnreadable = true;

    runAll(reader.coldQueries);

    assertThat(reply.cause()).isInstanceOf(Rejected.class);
  }

  @Test
  void aPurgeRewritesOnePartAtATimeWhileWritesContinue() {
    fill(MANY, "a");
    Set<Volume.File> old = Set.copyOf(leader.volume.existing);
    leader.delaysFlushes = true;

    JsonObject reply = leader.apply(new OperatorCalls.Purge(new JsonObject()));
    assertThat(reply.getInteger("parts")).isGreaterThan(10);
    assertThat(leader.apply(new OperatorCalls.Purge(reply))).isEqualTo(reply);
    while (!reply.getBoolean("done")) {
      leader.apply(new Fill(0, STEP, "b"));
      runAll(leader.flushes);
      reply = leader.apply(new OperatorCalls.Purge(reply));
    }
    runAll(leader.flushes);

    assertThat(leader.volume.existing).doesNotContainAnyElementsOf(old);
    assertThat(leader.read(new Count("a"))).isEqualTo(MANY - STEP);
  }

  @Test
  void anIdleLeaderFreezesWhenALimitFalls() {
    fill(200, "a");
    assertThat(leader.machine.evaluation().hasBackgroundWork()).isFalse();

    leader.budget.limit(new StateBudget.Limit("n3", Node.HEAP_BYTES / 2));

    assertThat(leader.machine.evaluation().hasBackgroundWork()).isTrue();
    require(
        leader.commit(List.of(leader.machine.evaluation().evaluateBackground(leader.moment()))));
    assertThat(leader.machine.evaluation().hasBackgroundWork()).isFalse();
    assertThat(leader.budget.bytes()).isZero();
  }

  @Test
  void theStatusCountsTasksInFilesWithoutReadingThemOnItsOwnThread() {
    for (int i = 0; i < 100; i++) {
      leader.apply(new Send(10));
    }
    Node<First> cold = leader.then(FIRST);
    cold.budget.limit(new StateBudget.Limit("n1", 8));
    cold.apply(new Clear(0, 1));
    cold.volume.reads = 0;

    cold.machine.reports().containers();
    assertThat(cold.volume.reads).isZero();
    runAll(cold.onContext);

    assertThat(cold.machine.reports().containers())
        .filteredOn(each -> each.name().equals(RowIndex.TASKS))
        .singleElement()
        .satisfies(tasks -> assertThat(tasks.tags().get(0).rows()).isEqualTo(1_000));
  }
}
