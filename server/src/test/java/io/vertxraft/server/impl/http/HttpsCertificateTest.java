package io.vertxraft.server.impl.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class HttpsCertificateTest {
  private static String warning(int validDays, int day) {
    Instant begin = Instant.parse("2030-01-01T00:00:00Z");
    return HttpsCertificate.expiryWarning(
        Path.of("https.crt"),
        begin,
        begin.plus(Duration.ofDays(validDays)),
        begin.plus(Duration.ofDays(day)));
  }

  @Test
  void expiry_is_reported_30_days_or_a_third_of_the_validity_in_advance() {
    assertThat(warning(365, 334)).isNull();
    assertThat(warning(365, 336)).contains("'https.crt' expires on 2031-01-01");
    assertThat(warning(365, 366)).contains("expired on 2031-01-01");
    assertThat(warning(9, 5)).isNull();
    assertThat(warning(9, 7)).contains("expires on 2030-01-10");
  }
}
