package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.runtime;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.tools.verification.copy.CopySimulation;
import io.vertxraft.tools.verification.copy.CopySimulation.Options;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulation of copies notices the removal of each rule that keeps them from the original. */
@Tag("search")
class CopyBugsTest {
  static List<Arguments> bugs() {
    return List.of(
        Arguments.of(
            "recorded addresses are always dialled",
            runtime(
                "identity.Relocation",
                "boolean isSuspect = start.isSuspect();",
                "boolean isSuspect = false;"),
            Options.OWN),
        Arguments.of(
            "a restart ends the restriction",
            runtime(
                "identity.Relocation",
                "record.accept(SUSPECT);",
                "record.accept(start.hashOfPeers());"),
            Options.OWN),
        Arguments.of(
            "an empty member trusts the log of a copy",
            runtime(
                "identity.Relocation",
                "SUSPECT || !logged.isKnown()) {",
                "SUSPECT || !logged.isKnown()) {\nif (!logged.isKnown()) { return false; }"),
            Options.OWN),
        Arguments.of(
            "the directory of an earlier release is never a copy",
            runtime("identity.Relocation", "? seemsRewritten() :", "? false :"),
            Options.OWN),
        Arguments.of(
            "a copy passes the recorded addresses to its peers",
            runtime("MessageReceiver", "this::inUse", "member -> member"),
            Options.OWN),
        Arguments.of(
            "any process counts while the member's has answered once",
            new SourceEdit(
                "io.vertxraft.impl.peer.Admission",
                "return last != null && last.process == process;",
                "return last != null;"),
            Options.ORIGINAL),
        Arguments.of(
            "any process counts until the member's has answered",
            new SourceEdit(
                "io.vertxraft.impl.peer.Admission",
                "return last != null && last.process == process;",
                "return last == null || last.process == process;"),
            Options.ORIGINAL),
        Arguments.of(
            "a member follows a node without an address",
            runtime("peers.UnknownNodes", "if (!isOfMember(message)) {", "if (true) {"),
            Options.ONE_WRONG));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("bugs")
  void aSeedFindsTheBug(String name, SourceEdit edit, Options options)
      throws ReflectiveOperationException {
    assertThat(PlantedSearch.firstViolation(name, edit, CopySimulation.class, options))
        .isEqualTo(CopySimulation.RULE);
  }
}
