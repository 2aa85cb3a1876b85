package io.vertxraft.testkit.impl.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.testkit.impl.run.Trigger.State;
import io.vertxraft.testkit.impl.sim.WorldMark;
import io.vertxraft.testkit.run.Profile;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Faults that wait for a state, and the two cases in which a run demands less. */
@Tag("integration")
class RecoveryFaultsTest {
  private static final SimulationPlan CALM =
      Simulation.plan(3, Profile.CALM, 10_000, 3).withChoices(List.of());

  private static Fault at(long ms, FaultKind kind, long value, String... nodes) {
    return new Fault(ms, kind, List.of(nodes), value);
  }

  private static Fault killDuring(State state) {
    return new Fault(1, FaultKind.KILL, List.of(Fault.SUBJECT), 0, new Trigger(state, 2));
  }

  private static SimulationResult run(Fault... faults) {
    SimulationResult result = Simulation.run(CALM.withFaults(List.of(faults)));
    assertThat(result.ok()).as("%s", result.violation()).isTrue();
    return result;
  }

  private static long count(SimulationResult result, WorldMark mark) {
    return result.coverage().count(mark.name());
  }

  @Test
  void aTriggerSurvivesJson() {
    Fault fault = killDuring(State.JOINT);

    assertThat(Fault.fromJson(new JsonObject(fault.toJson().encode()))).isEqualTo(fault);
  }

  @Test
  void aTriggeredFaultStrikesOnceWhenItsStateOccurs() {
    SimulationResult result =
        run(killDuring(State.JOINT), at(4_000, FaultKind.RESIZE, 2, Fault.LEADER));

    assertThat(count(result, WorldMark.FAULT_IN_JOINT_PHASE)).isEqualTo(1);
    assertThat(result.traceHash())
        .isNotEqualTo(run(at(4_000, FaultKind.RESIZE, 2, Fault.LEADER)).traceHash());
  }

  @Test
  void aTriggeredFaultWhoseStateNeverOccursChangesNothing() {
    assertThat(run(killDuring(State.REFILL)).traceHash()).isEqualTo(run().traceHash());
  }

  @Test
  void aSecondDiskIsLostOnlyIfThePlanAllowsQuorumLoss() {
    Fault first = at(4_000, FaultKind.LOSE_DISK, 0, "n1");

    SimulationResult spared = run(first, at(4_000, FaultKind.LOSE_DISK, 0, "n2"));
    SimulationResult lost = run(first, at(4_000, FaultKind.LOSE_DISK, 1, "n2"));

    assertThat(count(spared, WorldMark.VOTER_LOST_DISK)).isEqualTo(1);
    assertThat(count(spared, WorldMark.QUORUM_LOST_FOR_GOOD)).isZero();
    assertThat(count(lost, WorldMark.QUORUM_LOST_FOR_GOOD)).isEqualTo(1);
  }

  @Test
  void anEmptyMajorityThatHearsNoPeerCreatesNoSecondGroupEvenWithAuto() {
    SimulationResult result =
        run(
            at(3_000, FaultKind.RESIZE, 1, Fault.LEADER),
            at(6_000, FaultKind.PARTITION, 0, "n1"),
            at(6_000, FaultKind.LOSE_DISK, 0, "n2"),
            at(6_000, FaultKind.LOSE_DISK, 0, "n3"),
            at(6_100, FaultKind.RESTART, 0, "n2"),
            at(6_100, FaultKind.RESTART, 0, "n3"));

    assertThat(count(result, WorldMark.SECOND_BOOTSTRAP_REQUESTED)).isZero();
    assertThat(count(result, WorldMark.EMPTY_MAJORITY_IN_AUTO)).isPositive();
    assertThat(count(result, WorldMark.QUORUM_LOST_FOR_GOOD)).isZero();
  }
}
