package io.vertxraft.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeps the manual short. Words are counted as {@code wc -w} does, with code and tables. */
class ManualSizeTest {
  private static final long WORDS_MAX = 56_000;
  private static final Pattern WORD = Pattern.compile("\\S+");

  @Test
  void the_manual_stays_within_its_limit() {
    assertThat(wordsOf(SourceTree.ofRepository()))
        .as("words in docs; remove a duplicate, or move details to Javadoc or a module's README")
        .isLessThanOrEqualTo(WORDS_MAX);
  }

  @Test
  void only_the_pages_of_the_manual_count(@TempDir Path root) throws IOException {
    Path guide = Files.createDirectories(root.resolve("docs/guide"));
    Files.writeString(guide.resolve("a.md"), "# Two\n\n  more `words()`\n");
    Files.writeString(guide.resolve("api.yaml"), "not a page");
    Files.writeString(root.resolve("README.md"), "not in the manual");

    assertThat(wordsOf(new SourceTree(root))).isEqualTo(4);
  }

  private static long wordsOf(SourceTree tree) {
    return tree.files(name -> name.matches("docs/.*\\.md")).stream()
        .flatMap(page -> SourceTree.linesOf(page).stream())
        .mapToLong(line -> WORD.matcher(line).results().count())
        .sum();
  }
}
