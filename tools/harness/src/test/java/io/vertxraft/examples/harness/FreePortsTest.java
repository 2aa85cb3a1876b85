package io.vertxraft.examples.harness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FreePortsTest {
  @Test
  void ports_are_distinct_and_not_ephemeral() {
    assertThat(FreePorts.find(1_000)).doesNotHaveDuplicates().allMatch(port -> port < 32_768);
  }
}
