package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.runtime;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.tools.verification.copy.ForeignSimulation;
import io.vertxraft.tools.verification.copy.ForeignSimulation.Listed;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulation of a foreign group notices each exception for a leader without an address. */
@Tag("search")
class ForeignBugsTest {
  private static final String RULE = "hasAddress(from) || unknown.accept(from, message)";

  private static SourceEdit except(String condition) {
    return runtime("peers.MemberAddresses", RULE, RULE + " || " + condition);
  }

  static List<Arguments> bugs() {
    SourceEdit whileSilent =
        except(
            "given.stream().allMatch(a -> a.nodeId().equals(core.nodeId())"
                + " || peers.endpoint().trouble(a.nodeId()) != null)");
    return List.of(
        Arguments.of("a member with silent peers accepts any leader", whileSilent, Listed.PEERS),
        Arguments.of("so does a node that waits to be added", whileSilent, Listed.OTHERS),
        Arguments.of(
            "the only voter accepts any leader",
            except(
                "core.configuration().voters().equals(Set.of(core.nodeId())) || core.leaderId() != null"),
            Listed.ITSELF));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("bugs")
  void aSeedFindsTheBug(String name, SourceEdit edit, Listed listed)
      throws ReflectiveOperationException {
    assertThat(PlantedSearch.firstViolation(name, edit, ForeignSimulation.class, listed))
        .isEqualTo(ForeignSimulation.RULE);
  }
}
