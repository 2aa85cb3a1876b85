package io.vertxraft.tools.benchmark.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IndexBenchmarkTest {
  @Tag("long")
  @Test
  void aShortRunYieldsEveryFigure(@TempDir Path directory) {
    try (IndexBenchmark benchmark = new IndexBenchmark(directory, 2_000, 50)) {
      assertThat(benchmark.run(1))
          .contains("Heap", "Lookup", "both values change", "neither changes", "no index")
          .doesNotContain("NaN");
    }
  }
}
