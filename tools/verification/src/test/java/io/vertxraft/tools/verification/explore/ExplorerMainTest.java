package io.vertxraft.tools.verification.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class ExplorerMainTest {
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  private boolean run(String... arguments) {
    return ExplorerMain.run(new PrintStream(printed, true, StandardCharsets.UTF_8), arguments);
  }

  @Test
  void it_prints_its_bounds_progress_and_result() {
    assertThat(run("slow-disk", "states=100000", "inFlight=3")).isTrue();

    assertThat(printed.toString(StandardCharsets.UTF_8))
        .contains("SLOW_DISK: Bounds[nodes=3", "inFlight=3", "states=100000")
        .contains("100,000 states, ")
        .contains(" states/s")
        .contains("no rule broken");
  }

  @Test
  void invalid_arguments_are_named() {
    assertThatThrownBy(() -> run("figure-9"))
        .hasMessageContaining("unknown preset figure-9; use one of [BROAD, ")
        .hasMessageContaining(" and [DISK_LOSS, ");
    assertThatThrownBy(() -> run("broad", "moons=3")).hasMessageContaining("unknown bound moons");
    assertThatThrownBy(() -> run("growth", "terms=3"))
        .hasMessageContaining("unknown bound terms; use one of [timeouts, ");
    assertThatThrownBy(() -> run("growth", "delays=3"))
        .hasMessage("delays is 3, but must be between 0 and 2");
    assertThatThrownBy(() -> run("broad", "terms"))
        .hasMessage("terms is not of the form bound=number");
  }
}
