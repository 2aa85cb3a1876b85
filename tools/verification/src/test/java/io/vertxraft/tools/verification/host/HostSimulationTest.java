package io.vertxraft.tools.verification.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.tools.verification.host.HostSimulation.Result;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A few seeds of the simulation of hosts; {@code .ci/simulate} runs more. */
@Tag("integration")
class HostSimulationTest {
  /** Further seeds, up to the maximum, run only while a mark is missing. */
  private static final int SEEDS_MIN = Integer.getInteger("hosts.seeds", 2);

  private static final int SEEDS_MAX = Math.max(SEEDS_MIN, 6);
  private static final Set<HostMark> MARKS =
      Set.of(
          HostMark.GROUP_DESTROYED,
          HostMark.REPLICA_MOVED,
          HostMark.WRITE_TO_A_QUIESCENT_GROUP,
          HostMark.QUIESCENT_WITH_A_FOLLOWER_DOWN);

  @Test
  @Tag("search")
  void groupsStaySafeAndRecoverWithoutClients() {
    Set<HostMark> reached = EnumSet.noneOf(HostMark.class);
    for (long seed = 1; seed <= (reached.containsAll(MARKS) ? SEEDS_MIN : SEEDS_MAX); seed++) {
      Result result = HostSimulation.run(seed, seed == 1 ? HostSimulation.GROUPS : 5, 0);

      assertThat(result.violation()).as("seed " + seed).isNull();
      reached.addAll(result.marks().keySet());
    }
    assertThat(reached).containsAll(MARKS);
  }

  @Test
  @Tag("search")
  void aGroupWhoseDestructionFinishesAfterTheFaultsNeedsNoRepair() {
    assertThat(HostSimulation.run(21456, 5, 0).violation()).isNull();
  }

  @Test
  void aSeedGivesTheSameRunEveryTime() {
    assertThat(HostSimulation.run(2, 5, 0).traceHash())
        .isEqualTo(HostSimulation.run(2, 5, 0).traceHash());
  }

  @Test
  void shrinkingKeepsOnlyTheStepsThatAFailureNeeds() {
    HostPlan plan = HostPlan.draw(1, 5, 0);
    List<HostPlan.Step> needed = List.of(plan.steps().get(2), plan.steps().get(17));

    assertThat(plan.shrink(fewer -> fewer.steps().containsAll(needed)).steps()).isEqualTo(needed);
  }

  @Test
  void aSecondGroupWithAnIdIsAViolation() {
    SimHosts hosts = new SimHosts(1, 2, new RaftHostOptions());
    hosts.withEarlierGroup("g", "n1").withEarlierGroup("g", "n2");

    assertThatThrownBy(() -> hosts.startAll().run(10_000)).hasMessageContaining("Unique Group");
  }

  @Test
  void aRejectedCommandThatTakesEffectIsNotLinearizable() {
    SimHosts hosts = new SimHosts(1, 1, new RaftHostOptions()).startAll();
    hosts.create("g", "n1");
    CallHistory history = new CallHistory(hosts);
    Buffer first = hosts.nextCommand();
    Handler<AsyncResult<Buffer>> outcome = history.begin("g", first);
    hosts.await(hosts.api("n1").group("g").apply(first));
    Buffer second = hosts.nextCommand();
    hosts.await(hosts.api("n1").group("g").apply(second).onComplete(history.begin("g", second)));
    history.check();

    outcome.handle(Future.failedFuture(new Rejected(Reason.NOT_LEADER, "no effect", null)));

    assertThatThrownBy(history::check).hasMessageContaining("Linearizability");
  }

  @Test
  void idleTrafficDependsOnTheNodesAndNotOnTheGroups() {
    HostSizing.Figures few = HostSizing.measure(1, 5, 10);
    HostSizing.Figures many = HostSizing.measure(1, 5, 100);

    assertThat(many.groupMessages()).isZero();
    assertThat(many.messages())
        .isBetween(40.0, 42.0)
        .isBetween(few.messages() - 1, few.messages() + 1);
    assertThat(many.silent().led()).isPositive();
    assertThat(many.killed().ms()).isLessThan(many.silent().ms());
    assertThat(many.silent().ms()).isLessThan(2_500);
  }
}
