package io.vertxraft.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Limits all Markdown together, so that moving text gains nothing. Words are counted as {@code wc
 * -w} does, with code and tables.
 */
class ManualSizeTest {
  private static final long WORDS_MAX = 83_000;
  private static final Pattern WORD = Pattern.compile("\\S+");

  @Test
  void all_pages_together_stay_within_the_limit() {
    assertThat(wordsOf(SourceTree.ofRepository()))
        .as("words in Markdown; remove a repetition, or a topic that no reader needs")
        .isLessThanOrEqualTo(WORDS_MAX);
  }

  @Test
  void every_markdown_file_counts(@TempDir Path root) throws IOException {
    Path guide = Files.createDirectories(root.resolve("docs/guide"));
    Files.writeString(guide.resolve("a.md"), "# Two\n\n  more `words()`\n");
    Files.writeString(guide.resolve("api.yaml"), "not a page");
    Files.writeString(root.resolve("README.md"), "counts as well");

    assertThat(wordsOf(new SourceTree(root))).isEqualTo(7);
  }

  private static long wordsOf(SourceTree tree) {
    return tree.files(name -> name.endsWith(".md")).stream()
        .flatMap(page -> SourceTree.linesOf(page).stream())
        .mapToLong(line -> WORD.matcher(line).results().count())
        .sum();
  }
}
