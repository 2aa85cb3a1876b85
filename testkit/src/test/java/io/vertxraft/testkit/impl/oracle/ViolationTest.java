package io.vertxraft.testkit.impl.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ViolationTest {
  @Test
  void namesTheInvariantBesideItsId() {
    Violation violation = new Violation("R-16", "detail", 1, 0, null);

    assertThat(violation).hasMessageStartingWith("R-16 (Durable Before Send): detail [");
    assertThat(violation.oracleId()).isEqualTo("R-16");
  }

  @Test
  void showsAnUnknownIdAlone() {
    assertThat(new Violation("MINE", "detail", 1, 0, null)).hasMessageStartingWith("MINE: detail");
  }
}
