package io.vertxraft.tools.verification.bugs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class QuarterTest {
  private static final List<String> ALL = List.of("a", "b", "c", "d", "e", "f");

  @Test
  void theFourQuartersHoldEachBugOnce() {
    assertThat(Stream.of("1", "2", "3", "4").map(quarter -> Quarter.of(ALL, quarter)))
        .containsExactly(List.of("a", "e"), List.of("b", "f"), List.of("c"), List.of("d"));
    assertThat(Quarter.of(ALL, "")).isEqualTo(ALL);
  }

  @Test
  void anotherValueIsRefusedInsteadOfSelectingNothing() {
    assertThatThrownBy(() -> Quarter.of(ALL, "0")).hasMessageContaining("tests.quarter");
  }
}
