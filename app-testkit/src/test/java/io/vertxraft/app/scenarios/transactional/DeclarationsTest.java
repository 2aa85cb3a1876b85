package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftNode;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Payloads;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.tools.harness.Await;
import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the leaders of several releases declare, and which members that stops. */
@Tag("integration")
class DeclarationsTest {
  record Fill(int rows) implements Write<Void> {}

  record Distinct() implements Query<List<String>> {}

  record Plain(long balance) {}

  record Noted(long balance, String note) {}

  record Commented(long balance, String comment) {}

  interface Accounts<A> {
    StateMap<Long, A> accounts();
  }

  record First(StateMap<Long, Plain> accounts) implements Accounts<Plain> {}

  record Second(StateMap<Long, Noted> accounts) implements Accounts<Noted> {}

  record Mistaken(StateMap<Long, Commented> accounts) implements Accounts<Commented> {}

  private static <A, S extends Accounts<A>> RaftModel<S> release(
      Class<S> type, LongFunction<A> account) {
    return RaftModel.transactional(type)
        .writeVoid(
            "fill",
            Fill.class,
            (s, w, ctx) ->
                LongStream.range(0, w.rows()).forEach(id -> s.accounts().put(id, account.apply(1))))
        .query(
            "distinct",
            Distinct.class,
            (s, q) -> s.accounts().values().map(Object::toString).distinct().toList());
  }

  private static final RaftModel<First> FIRST = release(First.class, Plain::new);
  private static final RaftModel<Second> SECOND = release(Second.class, n -> new Noted(n, "note"));
  private static final RaftModel<Mistaken> MISTAKEN =
      release(Mistaken.class, n -> new Commented(n, "comment"));

  @RegisterExtension final TestCluster cluster = TestCluster.of(3, FIRST);

  private void lead(String id) {
    lead(cluster, id);
  }

  static void lead(TestCluster cluster, String id) {
    Await.until(
        id + " leads",
        () -> {
          RaftNode leader = cluster.leader().node();
          return leader.nodeId().equals(id)
              || leader.transferLeadership(id).map(false).otherwise(false).await();
        });
  }

  private long declarations(String id, String text) {
    return cluster.member(id).node().readLog(1, 10_000, 1 << 24).await().stream()
        .flatMap(entry -> entry.commands().stream())
        .filter(command -> Payloads.describe(command).toString().contains(text))
        .count();
  }

  private void awaitDeclaration(String text) {
    for (String id : cluster.nodeIds()) {
      Await.until(id + " has " + text, () -> declarations(id, text) > 0);
      cluster.member(id).read(new Distinct()).await();
    }
  }

  @Test
  void aLeaderDeclaresNewTypesWithoutAWriteSoThatALaterRenameDoesNotStart() {
    cluster.client().apply(new Fill(1)).await();
    cluster.restart("n1", SECOND).whenReady().await();
    lead("n1");
    awaitDeclaration("\"declare\":\".accounts[*].note\"");
    lead("n2");
    lead("n1");

    assertThatThrownBy(() -> cluster.restart("n3", MISTAKEN).whenReady().await())
        .hasMessageContaining("lack .accounts[*].note and add .accounts[*].comment");
    cluster.member("n1").apply(new Fill(1)).await();
    assertThat(declarations("n1", "\"declare\":\".accounts[*].note\"")).isOne();
  }

  @Test
  void aWrongReleaseThatLeadsStopsNoRunningMember() {
    lead("n1");
    cluster.client().apply(new Fill(1)).await();
    cluster.restart("n2", SECOND).whenReady().await();
    cluster.restart("n3", MISTAKEN).whenReady().await();

    lead("n3");
    cluster.member("n3").apply(new Fill(1)).await();
    cluster.kill("n3");

    cluster.member("n2").apply(new Fill(1)).await();
    assertThat(cluster.member("n2").read(new Distinct()).await()).hasSize(1);
    assertThat(cluster.member("n2").node().status().await().getFailure()).isNull();
  }

  /** Such a group can still be discarded if it turns out to be a second one. */
  @Test
  void aGroupWithoutWritesDeclaresNothing() {
    lead("n1");
    lead("n2");
    cluster.member("n2").read(new Distinct()).await();

    assertThat(declarations("n2", "(types)")).isZero();
  }

  private static final RaftModel<First> DISCARDING =
      FIRST
          .discard(Plain.class, "note")
          .writeVoid(
              "swap", Swap.class, (s, w, ctx) -> s.accounts().put(0L, s.accounts().get(w.id())));

  record Swap(long id) implements Write<Void> {}

  private void fillAndDiscardOnN3(int rows) {
    RaftModel<Second> retiring = SECOND.retire(Noted.class, "note");
    cluster.restart("n1", retiring).whenReady().await();
    cluster.restart("n2", retiring).whenReady().await();
    lead("n1");
    cluster.member("n1").apply(new Fill(rows)).await();
    cluster.restart("n3", DISCARDING).whenReady().await();
    lead("n3");
  }

  private String notice(String id) {
    return cluster.member(id).node().status().await().getAttributes().get(OwnAttributes.NOTICE);
  }

  @Test
  void aLeaderDeletesNothingByItselfNorWhileAMemberHasTheComponent() {
    fillAndDiscardOnN3(600);

    cluster.member("n3").apply(new Fill(10)).await();

    assertThatThrownBy(() -> cluster.member("n3").deleteDiscarded(true).await())
        .hasMessageContaining("other discards runs on n1 and n2");
    assertThat(cluster.member("n2").read(new Distinct()).await())
        .containsExactly("Noted[balance=1, note=note]");
    assertThat(notice("n3")).contains(".accounts[*].note", "raftctl delete-discarded");
    assertThat(cluster.member("n3").node().status().await().getAlarms())
        .noneMatch(alarm -> alarm.getCode().equals(RaftAlarm.COMPONENT_DROPPED));
  }

  @Test
  void aForcedDeletionRunsInBatchesAndAlsoCleansTheRowsThatCallsCopy() {
    fillAndDiscardOnN3(5_000);
    cluster.restart("n1", DISCARDING).whenReady().await();
    cluster.kill("n2");
    assertThatThrownBy(() -> cluster.member("n1").deleteDiscarded().await())
        .hasMessageContaining("the release on n2 is unknown");

    Future<Long> kept = cluster.member("n1").deleteDiscarded(true);
    // Each call copies the last row, which the deletion reaches last, to the first.
    while (!kept.isComplete() && declarations("n3", "(types)") < 10) {
      cluster.member("n3").apply(new Swap(4_999)).await();
    }

    assertThat(kept.await()).isZero();
    assertThat(declarations("n3", "(types)")).isBetween(20L, 40L);
    assertThat(notice("n3")).isNull();
    cluster.restart("n2", SECOND).whenReady().await();
    assertThat(cluster.member("n2").read(new Distinct()).await())
        .containsExactly("Noted[balance=1, note=null]");
  }

  @Test
  void overlappingRequestsBothEndAlthoughValuesAreKept() {
    RaftModel<Mistaken> renamed = MISTAKEN.discard(Commented.class, "note", "comment");
    record Twice(long balance, String note, String comment) {}
    record Both(StateMap<Long, Twice> accounts) implements Accounts<Twice> {}
    cluster
        .nodeIds()
        .forEach(
            id ->
                cluster
                    .restart(
                        id,
                        release(Both.class, n -> new Twice(n, "note", null))
                            .retire(Twice.class, "note"))
                    .whenReady()
                    .await());
    cluster.client().apply(new Fill(2_000)).await();
    cluster.nodeIds().forEach(id -> cluster.restart(id, renamed).whenReady().await());

    List<Future<Long>> requests =
        cluster.nodeIds().stream().map(id -> cluster.member(id).deleteDiscarded()).toList();

    assertThat(requests)
        .allSatisfy(
            request -> assertThat(Await.result(request.toCompletionStage())).isEqualTo(2_000));
  }

  @Test
  void aRefusalThatEndsAChainOfTimersIsShownUntilTheWriteSucceeds() {
    record Step(int left) implements Write<Void> {}
    RaftModel<First> chained =
        FIRST.writeVoid(
            "step",
            Step.class,
            (s, w, ctx) -> {
              if (w.left() == 1) {
                throw new CommandRefusedException("BAD_ROW", "the row cannot be converted");
              } else if (w.left() > 1) {
                ctx.schedule(Duration.ofMillis(1), new Step(w.left() - 1));
              }
            });
    cluster.restart("n1", chained).whenReady().await();
    lead("n1");

    cluster.member("n1").apply(new Step(3)).await();

    Await.until("the notice", () -> notice("n1") != null);
    assertThat(notice("n1")).contains("write 'step' was refused with BAD_ROW");
    cluster.member("n1").apply(new Step(0)).await();
    assertThat(notice("n1")).isNull();
  }
}
