package io.vertxraft.testkit.impl.run;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.MemberAdmin;
import io.vertxraft.RaftNode;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.testkit.run.Profile;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every administrative operation and every kind of log entry is part of some profile. */
@Tag("integration")
class OperationsCoveredTest {
  /** The fault through which random runs call each administrative method. */
  private static final Map<String, FaultKind> FAULTS =
      Map.ofEntries(
          entry("admin", FaultKind.TRIGGER_ELECTION),
          entry("backup", FaultKind.BACKUP),
          entry("cancelMembershipChange", FaultKind.CHANGE_MEMBERS),
          entry("changeMembership", FaultKind.CHANGE_MEMBERS),
          entry("checkReplicas", FaultKind.CHECK_REPLICAS),
          entry("close", FaultKind.CLOSE),
          entry("finalizeUpgrade", FaultKind.FINALIZE_UPGRADE),
          entry("reconfigure", FaultKind.RECONFIGURE),
          entry("repairReplica", FaultKind.REPAIR_REPLICA),
          entry("setReadOnly", FaultKind.SET_READ_ONLY),
          entry("skipEntry", FaultKind.SEND_UNREADABLE),
          entry("snapshot", FaultKind.TAKE_SNAPSHOT),
          entry("start", FaultKind.RESTART),
          entry("transferLeadership", FaultKind.TRANSFER),
          entry("triggerElection", FaultKind.TRIGGER_ELECTION));

  /** The methods that serve clients or only report, and so administer nothing. */
  private static final Set<String> OTHERS =
      Set.of(
          "advertise",
          "client",
          "committed",
          "events",
          "follow",
          "history",
          "leaderLease",
          "memberStatus",
          "membership",
          "nodeId",
          "options",
          "readLog",
          "resolve",
          "serve",
          "session",
          "settings",
          "status",
          "watch",
          "whileLeader");

  /** Random runs bootstrap automatically; {@code ExplicitBootstrapTest} draws its own faults. */
  private static final String BOOTSTRAP = "bootstrap";

  @Test
  void everyMethodOfANodeIsClassified() {
    Stream<String> methods =
        Stream.of(RaftNode.class, MemberAdmin.class)
            .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
            .filter(method -> !Modifier.isStatic(method.getModifiers()) && !method.isSynthetic())
            .map(Method::getName)
            .distinct()
            .filter(name -> !OTHERS.contains(name) && !name.equals(BOOTSTRAP));

    assertThat(methods)
        .as("a new administrative operation needs a fault that a profile draws")
        .containsExactlyInAnyOrderElementsOf(FAULTS.keySet());
  }

  @Test
  void aProfileDrawsEveryOperation() {
    Stream<FaultKind> drawn =
        LongStream.rangeClosed(1, 100)
            .mapToObj(seed -> Simulation.plan(seed, Profile.OPERATIONS, 0))
            .flatMap(plan -> plan.faults().stream())
            .map(Fault::kind)
            .distinct();

    assertThat(drawn).containsAll(FAULTS.values());
  }

  @Test
  void everyKindOfEntryIsARequiredMark() {
    Stream<String> marks =
        Stream.<Enum<?>>concat(
                Arrays.stream(EntryType.values()), Arrays.stream(Envelope.Kind.values()))
            // The simulation of hosts destroys groups.
            .filter(kind -> kind != Envelope.Kind.DESTROY)
            .map(Coverage::entryMark);

    assertThat(new Coverage().missed(Profile.OPERATIONS)).containsAll(marks.toList());
  }

  @Test
  void aRestoredOrRecoveredGroupKeepsItsFormatUntilItIsFinalized() {
    for (FaultKind passage : List.of(FaultKind.RESTORE_BACKUP, FaultKind.FORCE_RECOVERY)) {
      List<Fault> faults = new ArrayList<>();
      faults.add(new Fault(3_000, FaultKind.BACKUP, List.of("n1"), 0));
      for (int i = 1; i <= 3; i++) {
        faults.add(new Fault(3_000 + 1_000 * i, FaultKind.RAISE_VERSION, List.of("n" + i), 0));
      }
      faults.add(new Fault(9_000, passage, List.of("n1"), 0));
      faults.add(new Fault(25_000, FaultKind.FINALIZE_UPGRADE, List.of("n1"), 0));

      SimulationResult result =
          Simulation.run(
              Simulation.plan(3, Profile.CALM, 30_000, 3)
                  .withChoices(List.of())
                  .withFaults(faults));

      assertThat(result.ok()).as("%s", result.violation()).isTrue();
      assertThat(result.coverage().missed(Profile.OPERATIONS))
          .as("%s", passage)
          .doesNotContain("UPGRADE_FINALIZED");
    }
  }

  @Test
  void aSavedPlanRepeatsARunThroughARestoreAndAForcedRecovery() {
    SimulationPlan plan =
        Simulation.plan(3, Profile.CALM, 12_000, 3)
            .withChoices(List.of())
            .withFaults(
                List.of(
                    new Fault(3_000, FaultKind.BACKUP, List.of("n1"), 0),
                    new Fault(6_000, FaultKind.RESTORE_BACKUP, List.of("n1"), 0),
                    new Fault(10_000, FaultKind.FORCE_RECOVERY, List.of("n2"), 0)));

    SimulationResult result = Simulation.run(plan);

    assertThat(result.ok()).as("%s", result.violation()).isTrue();
    assertThat(result.coverage().missed(Profile.OPERATIONS))
        .doesNotContain("RESTORED", "FORCED_RECOVERY_SKIPPED");
    SimulationPlan saved = SimulationPlan.fromJson(new JsonObject(plan.toJson().encode()));
    assertThat(Simulation.run(saved).traceHash()).isEqualTo(result.traceHash());
  }
}
