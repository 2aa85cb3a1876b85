package io.vertxraft.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.tools.harness.Baselines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The places that cannot read {@code releases.txt} agree with it. */
class ReleaseListTest {
  private static final Path ROOT = Path.of("../..");
  private static final Path BASELINES = ROOT.resolve("tools/compatibility/baselines");

  private final List<String> commits = Baselines.commits();

  @Test
  void every_baseline_is_listed_and_tested() throws IOException {
    try (Stream<Path> all = Files.list(BASELINES)) {
      assertThat(all.filter(Files::isDirectory).map(path -> path.getFileName().toString()))
          .containsExactlyInAnyOrderElementsOf(commits);
    }
    assertThat(Stream.of(EarlierRelease.values()).map(EarlierRelease::commit))
        .containsExactlyElementsOf(commits);
  }

  @Test
  void the_api_is_compared_with_the_newest_release() {
    assertThat(ROOT.resolve("pom.xml"))
        .content()
        .contains("<compatibility.release>" + Baselines.newest());
  }

  @Test
  void the_manual_names_every_release() throws IOException {
    List<String> versions =
        Files.readAllLines(BASELINES.resolve("releases.txt")).stream()
            .map(line -> line.split(" ", 2)[0])
            .toList();

    assertThat(Files.readAllLines(ROOT.resolve("docs/compatibility.md")))
        .contains("| Version | " + String.join(" | ", versions) + " |")
        .contains("| Commit | " + String.join(" | ", commits) + " |");
  }
}
