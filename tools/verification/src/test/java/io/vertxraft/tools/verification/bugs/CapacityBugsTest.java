package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.runtime;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.tools.verification.capacity.CapacitySimulation;
import io.vertxraft.tools.verification.capacity.CapacitySimulation.Trouble;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulation of limited disks notices the removal of each step of the disk budget. */
@Tag("search")
class CapacityBugsTest {
  static List<Arguments> bugs() {
    return List.of(
        Arguments.of(
            "a lack of space causes no snapshot",
            runtime("snapshot.SnapshotExecutor", "return needsSpace ?", "return false ?"),
            Trouble.SLOW_FOLLOWER),
        Arguments.of(
            "a low disk forbids snapshots",
            runtime(
                "snapshot.SnapshotExecutor", "room.low() && room.budget() == null", "room.low()"),
            Trouble.FILLED),
        Arguments.of(
            "the log takes the space of a due snapshot",
            runtime("log.LogRoom", "isFull = snapshots.needsRemainingSpace();", ""),
            Trouble.CRASHES));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("bugs")
  void aSeedFindsTheBug(String name, SourceEdit edit, Trouble trouble)
      throws ReflectiveOperationException {
    assertThat(PlantedSearch.firstViolation(name, edit, CapacitySimulation.class, trouble))
        .isEqualTo(CapacitySimulation.RULE);
  }
}
