package io.vertxraft.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("what a group could do without some of its members")
class WhatIfTest {

  static Stream<Arguments> table() {
    return Stream.of(
        row(
            well(),
            List.of(),
            1,
            "Safe: 3 of 3 voters are up; 2 are required. Fault tolerance: 1."),
        row(
            well(),
            List.of("n1"),
            0,
            "Safe: Stopping n1 leaves 2 of 3 voters; 2 are required. Fault tolerance: 0."),
        row(
            well(),
            List.of("n2"),
            0,
            "Safe: Stopping n2 leaves 2 of 3 voters; 2 are required. Fault tolerance: 0."
                + " A new leader is elected."),
        row(
            well(),
            List.of("n2", "n3"),
            -1,
            "Not safe: Stopping n2 and n3 leaves 1 of 3 voters; 2 are required."),
        row(
            well().silent("n3", 10, "refused"),
            List.of("n1"),
            -1,
            "Not safe: n3 is unreachable. Stopping n1 leaves 1 of 3 voters; 2 are required."),
        row(
            well().state("n3", FollowerState.CATCHING_UP, 9_000),
            List.of("n1"),
            -1,
            "Not safe: n3 is catching up. Stopping n1 leaves 1 of 3 voters; 2 are required."));
  }

  @ParameterizedTest(name = "{3}")
  @MethodSource("table")
  void theArithmeticIsExplainedInWords(Views views, List<String> down, int tolerates, String text) {
    WhatIf whatIf = WhatIf.without(views.view(), down);
    assertThat(whatIf.text()).isEqualTo(text);
    assertThat(whatIf.faultTolerance()).isEqualTo(tolerates);
    assertThat(whatIf.isSafe()).isEqualTo(tolerates >= 0);
    assertThat(whatIf.hasMajority()).isEqualTo(tolerates >= 0);
    assertThat(whatIf.toJson().getString("text")).isEqualTo(text);
    assertThat(whatIf.toJson().getBoolean("leaderLost")).isEqualTo(down.contains("n2"));
  }

  private static Arguments row(Views views, List<String> down, int tolerates, String text) {
    return Arguments.of(views, down, tolerates, text);
  }

  private static Views well() {
    return Views.of(
        Reports.follower("n1", "n2", 7), Reports.leader("n2", 7), Reports.follower("n3", "n2", 7));
  }
}
