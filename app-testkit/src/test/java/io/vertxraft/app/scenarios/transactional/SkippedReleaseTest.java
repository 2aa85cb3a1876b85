package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.transactional.RetireTest.Both;
import io.vertxraft.app.scenarios.transactional.RetireTest.BothRows;
import io.vertxraft.app.scenarios.transactional.RetireTest.Last;
import io.vertxraft.app.scenarios.transactional.RetireTest.LastRows;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.tools.harness.Await;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A group whose members run releases of a rename that are two steps apart. */
@Tag("integration")
class SkippedReleaseTest {
  record Earn(long amount) implements Write<Long> {}

  private static final RaftModel<BothRows> FIRST = reading(Both::points);
  private static final RaftModel<BothRows> SECOND =
      reading(Both::credit).retire(Both.class, "points", "credit");
  private static final RaftModel<LastRows> LACKING =
      RaftModel.transactional(LastRows.class)
          .write(
              "earn",
              Earn.class,
              (s, w, ctx) ->
                  s.rows().update(1L, old -> new Last(old.credit() + w.amount())).credit());
  private static final RaftModel<LastRows> THIRD = LACKING.discard(Last.class, "points", "credit");

  @RegisterExtension final TestCluster cluster = TestCluster.of(3, FIRST);

  private static RaftModel<BothRows> reading(ToLongFunction<Both> balance) {
    return RaftModel.transactional(BothRows.class)
        .write(
            "earn",
            Earn.class,
            (s, w, ctx) -> {
              long total =
                  balance.applyAsLong(s.rows().getOrDefault(1L, new Both(0, 0))) + w.amount();
              s.rows().put(1L, new Both(total, total));
              return total;
            });
  }

  @BeforeEach
  void earnTen() {
    cluster.client().apply(new Earn(10)).await();
  }

  private long earnOn(String leader, long amount) {
    DeclarationsTest.lead(cluster, leader);
    return cluster.member(leader).apply(new Earn(amount)).await();
  }

  private void deploy(String id, RaftModel<?> release) {
    cluster.restart(id, release).whenReady().await();
  }

  private String failureOf(String id) {
    return Await.value(
        "the failure of " + id, () -> cluster.member(id).node().status().await().getFailure());
  }

  /** Leaves each release on the member of its number, after the second has led. */
  private void runAllThree() {
    deploy("n2", SECOND);
    earnOn("n2", 0);
    deploy("n3", THIRD);
  }

  @Test
  void theThirdReleaseIsRefusedUntilTheSecondHasLedAlsoIfItsMemberWasDownThen() {
    assertThatThrownBy(() -> deploy("n3", THIRD)).hasMessageContaining("without retiring it");
    assertThat(earnOn("n1", 1)).isEqualTo(11);
    assertThat(cluster.member("n3").node().status().await().getAttributes())
        .as("no advice to delete the values")
        .doesNotContainKey(OwnAttributes.NOTICE);
    deploy("n3", FIRST);

    deploy("n2", SECOND);
    cluster.kill("n3");
    earnOn("n2", 0);
    deploy("n3", THIRD);

    assertThat(earnOn("n3", 100)).isEqualTo(111);
  }

  @Test
  void theFirstReleaseStopsWhenTheThirdLeads() {
    runAllThree();

    assertThat(earnOn("n3", 100)).isEqualTo(110);

    assertThat(failureOf("n1")).contains("its values are outdated");
    assertThat(earnOn("n2", 1)).isEqualTo(111);
    assertThatThrownBy(() -> deploy("n1", FIRST)).hasMessageContaining("its values are outdated");
    deploy("n1", SECOND);
    assertThat(earnOn("n1", 1)).isEqualTo(112);
  }

  @Test
  void aNameIsUsedAgainAfterItsDeletionWithoutStoppingAMember() {
    cluster.nodeIds().forEach(id -> deploy(id, SECOND));
    earnOn("n1", 0);
    RaftModel<LastRows> removing = LACKING.discard(Last.class, "points");
    cluster.nodeIds().forEach(id -> deploy(id, removing));
    assertThat(cluster.member("n1").deleteDiscarded().await()).isZero();
    RaftModel<BothRows> reusing = reading(Both::credit);

    deploy("n1", reusing);

    assertThat(earnOn("n1", 1)).isEqualTo(11);
    deploy("n2", reusing);
    assertThat(earnOn("n3", 1)).isEqualTo(12);
    assertThat(earnOn("n2", 1)).isEqualTo(13);
    assertThatThrownBy(() -> deploy("n3", removing)).hasMessageContaining("without retiring it");
  }

  /** Otherwise its election would stop a majority that has been rolled back. */
  @Test
  void theThirdReleaseStopsWhenTheFirstLeads() {
    runAllThree();

    assertThat(earnOn("n1", 1)).isEqualTo(11);

    assertThat(failureOf("n3")).contains("without retiring it");
    assertThat(earnOn("n2", 100)).isEqualTo(111);
  }
}
