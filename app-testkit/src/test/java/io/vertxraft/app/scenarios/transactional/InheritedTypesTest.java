package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.RaftNode;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.tools.harness.Await;
import java.util.function.Consumer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Releases that follow the switch from a managed model, whose types no log entry has declared. */
class InheritedTypesTest {
  record Touch() implements Write<Void> {}

  record Show() implements Query<String> {}

  record Plain(long balance) {}

  record WithEmail(long balance, String email) {}

  record WithPhone(long balance, String email, String phone) {}

  record Renamed(long cents) {}

  record First(StateMap<Long, Plain> accounts) {
    void deposit() {
      accounts.put(1L, new Plain(accounts.getOrDefault(1L, new Plain(0)).balance() + 1));
    }
  }

  record Second(StateMap<Long, WithEmail> accounts) {
    void setEmail() {
      accounts.put(1L, new WithEmail(5, "ada@example.org"));
    }

    String show() {
      return accounts.get(1L).balance() + " " + accounts.get(1L).email();
    }
  }

  record Third(StateMap<Long, WithPhone> accounts) {}

  record Misfit(StateMap<Long, Renamed> accounts) {}

  private static <S> RaftModel<S> touching(RaftModel<S> model, Consumer<S> handler) {
    return model.writeVoid("touch", Touch.class, (s, w, ctx) -> handler.accept(s));
  }

  /** Returns a release whose two models share their records. */
  private static <S> RaftModel<S> sharing(Class<S> type, Consumer<S> handler) {
    return touching(RaftModel.transactional(type), handler)
        .version(1)
        .after(touching(RaftModel.managed(type), s -> {}));
  }

  private static final RaftModel<First> FIRST = sharing(First.class, First::deposit);
  private static final RaftModel<Second> SECOND =
      sharing(Second.class, Second::setEmail).query("show", Show.class, (s, q) -> s.show());

  @Test
  void aComponentThatOnlyTheManagedModelHadIsKeptAfterASnapshotBeforeTheFirstCall() {
    RaftModel<Second> managed = touching(RaftModel.managed(Second.class), Second::setEmail);
    RaftModel<First> later = touching(RaftModel.transactional(First.class), First::deposit);
    TestModel<Second> before = TestModel.of(managed);
    before.apply(new Touch());

    TestModel<First> switched =
        before.upgradeTo(later.version(1).after(managed)).upgradeTo(later.version(1));
    switched.apply(new Touch());
    switched.restart().apply(new Touch());

    assertThat(switched.upgradeTo(SECOND).state().show()).isEqualTo("7 ada@example.org");
  }

  /** A group passes the switch during a rollout, like one that hosts create at that time. */
  @Nested
  @Tag("integration")
  class WithSharedRecords {
    @RegisterExtension
    final TestCluster cluster =
        TestCluster.of(3, touching(RaftModel.managed(First.class), s -> {}));

    private void switchWhileN1Runs(RaftModel<?> release) {
      cluster.restart("n1", release).whenReady().await();
      cluster.restart("n2", FIRST).whenReady().await();
      cluster.restart("n3", FIRST).whenReady().await();
      cluster.awaitVersion();
    }

    private void touchWithLeader(String id) {
      Await.until(id + " leads", () -> leadsOrTakesOver(id));
      cluster.member(id).apply(new Touch()).await();
    }

    private boolean leadsOrTakesOver(String id) {
      RaftNode leader = cluster.leader().node();
      return leader.nodeId().equals(id)
          || leader.transferLeadership(id).map(false).otherwise(false).await();
    }

    @Test
    void theEarlierReleaseKeepsAnAddedComponent() {
      switchWhileN1Runs(SECOND);

      touchWithLeader("n1");
      touchWithLeader("n2");

      assertThat(cluster.member("n1").read(new Show()).await()).isEqualTo("6 ada@example.org");
    }

    @Test
    void twoAdditionsInARowStopNoMember() {
      switchWhileN1Runs(SECOND);
      touchWithLeader("n1");
      cluster.member("n2").apply(new Touch()).await();
      cluster.member("n2").node().snapshot().await();
      cluster.restart("n2", SECOND).whenReady().await();
      cluster.restart("n1", sharing(Third.class, s -> {})).whenReady().await();

      touchWithLeader("n1");

      assertThat(cluster.member("n2").read(new Show()).await()).isEqualTo("5 ada@example.org");
    }

    @Test
    void aRenameStopsItsMember() {
      switchWhileN1Runs(sharing(Misfit.class, s -> {}));

      touchWithLeader("n2");

      RaftNode renaming = cluster.member("n1").node();
      assertThat(Await.value("the failure of n1", () -> renaming.status().await().getFailure()))
          .contains("lack .accounts[*].balance and add .accounts[*].cents");
    }
  }
}
