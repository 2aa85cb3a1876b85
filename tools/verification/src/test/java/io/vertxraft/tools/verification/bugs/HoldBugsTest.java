package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.runtime;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.CopyCause;
import io.vertxraft.tools.verification.copy.HoldSimulation;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulation notices a copy that acts before the operator's step, or that waits twice. */
@Tag("search")
class HoldBugsTest {
  static List<Arguments> bugs() {
    return List.of(
        Arguments.of(
            "a restore is no copy",
            runtime("identity.CopyHold", "if (endsWithImport()) {", "if (false) {"),
            CopyCause.RESTORE),
        Arguments.of(
            "a forced recovery is no copy",
            runtime("identity.CopyHold", "if (endsWithForcedEntry()) {", "if (false) {"),
            CopyCause.RECOVERY),
        Arguments.of(
            "a restart forgets the mark",
            runtime("identity.CopyHold", "mark = metadata.copyMark();", ""),
            CopyCause.RELOCATION),
        Arguments.of(
            "a member that starts late holds the copy again",
            runtime("identity.CopyHold", " && !applied.copy().follows(mark);", ";"),
            CopyCause.RESTORE),
        Arguments.of(
            "timers run in a copy",
            runtime(
                "command.LogTime",
                "return (isTimed || isEvaluated()) && isReadOnly.getAsBoolean();",
                "return false;"),
            CopyCause.RELOCATION),
        Arguments.of(
            "tasks and expiry run in a copy",
            runtime("command.Appender", " && policy.acceptsCommands();", ";"),
            CopyCause.RELOCATION));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("bugs")
  void aSeedFindsTheBug(String name, SourceEdit edit, CopyCause cause)
      throws ReflectiveOperationException {
    assertThat(PlantedSearch.firstViolation(name, edit, HoldSimulation.class, cause))
        .isEqualTo(HoldSimulation.RULE);
  }
}
