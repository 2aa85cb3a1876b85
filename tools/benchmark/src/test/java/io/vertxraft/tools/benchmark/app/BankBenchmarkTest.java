package io.vertxraft.tools.benchmark.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.benchmark.app.BankBenchmark.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BankBenchmarkTest {
  @Test
  void aTargetBoundsARatioFromAbove() {
    assertThat(Target.atMost(0.5).judge(0.5)).isEqualTo("at most 0.5: met");
    assertThat(Target.atMost(0.5).judge(0.6)).isEqualTo("at most 0.5: MISSED");
  }

  @Tag("long")
  @ParameterizedTest
  @EnumSource
  void thePhasesOfAMemberYieldEveryFigure(Bank bank, @TempDir Path directory) throws IOException {
    for (BankMember.Phase phase : BankMember.Phase.values()) {
      BankMember.main(new String[] {phase.name(), bank.name(), "2000", directory.toString(), "1"});
    }

    JsonObject figures = new JsonObject(Files.readString(directory.resolve(BankMember.FIGURES)));
    assertThat(figures.fieldNames())
        .contains("heapMiB", "worstPauseMs", "warmRestartMs", "bytesPerWrite");
    assertThat(figures.getDouble("pauseMs")).isPositive();
    assertThat(figures.getDouble("restartMs")).isPositive();
    assertThat(figures.getDouble("writesPerSecond")).isPositive();
  }
}
