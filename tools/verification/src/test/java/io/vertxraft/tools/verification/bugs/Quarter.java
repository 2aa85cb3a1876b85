package io.vertxraft.tools.verification.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;

/** Selects every fourth injected bug if the system property {@code tests.quarter} is 1 to 4. */
final class Quarter {
  private Quarter() {}

  static <T> List<T> of(List<T> all) {
    return of(all, System.getProperty("tests.quarter", ""));
  }

  static <T> List<T> of(List<T> all, String quarter) {
    assertThat(quarter).as("the property tests.quarter").isIn("", "1", "2", "3", "4");
    return IntStream.range(0, all.size())
        .filter(i -> quarter.isEmpty() || i % 4 + 1 == Integer.parseInt(quarter))
        .mapToObj(all::get)
        .toList();
  }
}
