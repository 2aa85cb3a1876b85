package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A dependency that the manual shows can be pasted into a pom that imports no BOM. */
class DependencySnippetsTest {
  private static final Path ROOT = Path.of("../..");
  private static final Pattern ARTIFACT =
      Pattern.compile(
          "<groupId>io\\.vertxraft</groupId>\\s*<artifactId>(.*?)</artifactId>"
              + "\\s*(?:<version>(.*?)</version>)?");

  private static List<MatchResult> artifactsIn(Path file) throws IOException {
    return ARTIFACT.matcher(Files.readString(file)).results().toList();
  }

  @Test
  void everyDependencyNamesAPublishedArtifactAndTheCurrentVersion() throws IOException {
    String version = artifactsIn(ROOT.resolve("pom.xml")).get(0).group(2);
    List<String> published = new ArrayList<>(List.of("vertx-raft-bom"));
    artifactsIn(ROOT.resolve("packaging/bom/pom.xml")).forEach(a -> published.add(a.group(1)));
    List<Path> pages = new ArrayList<>(List.of(ROOT.resolve("README.md")));
    try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
      files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
    }

    assertThat(artifactsIn(pages.get(0))).isNotEmpty();
    for (Path page : pages) {
      for (MatchResult shown : artifactsIn(page)) {
        assertThat(shown.group(1)).as("an artifact in %s", page).isIn(published);
        assertThat(shown.group(2)).as("%s in %s", shown.group(1), page).isEqualTo(version);
      }
    }
  }
}
