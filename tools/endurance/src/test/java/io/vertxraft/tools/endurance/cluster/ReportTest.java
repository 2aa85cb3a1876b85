package io.vertxraft.tools.endurance.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportTest {
  @ParameterizedTest
  @CsvSource({"true, 2, LATE", "false, 1, late"})
  void a_late_result_fails_only_with_time_limits(boolean limits, int failures, String verdict) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Report report = new Report(new PrintStream(out, true, UTF_8), Duration.ofSeconds(1), limits);

    report.within("first", 2_000_000_000L, Duration.ofSeconds(1));
    report.within("second", 3_000_000_000L, Duration.ofSeconds(1));
    report.expect("third", false);

    assertThat(report.failures()).isEqualTo(failures);
    assertThat(out.toString(UTF_8).lines())
        .containsExactly(
            "  ok    first: 2.00 s (limit 2.00 s)",
            "  " + verdict + "  second: 3.00 s (limit 2.00 s)",
            "  WRONG third");
  }
}
