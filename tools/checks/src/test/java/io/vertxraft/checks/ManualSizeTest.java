package io.vertxraft.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Limits the guide, and all Markdown together, so that moving text out of the guide has a limit
 * too. Words are counted as {@code wc -w} does, with code and tables.
 */
class ManualSizeTest {
  private static final String GUIDE = "docs/guide/";
  private static final String EVERYWHERE = "";
  private static final long GUIDE_WORDS_MAX = 60_000;
  private static final long WORDS_MAX = 85_000;
  private static final Pattern WORD = Pattern.compile("\\S+");

  @Test
  void the_guide_stays_within_its_limit() {
    assertThat(wordsOf(SourceTree.ofRepository(), GUIDE))
        .as("words in docs/guide; remove a repetition, or a topic that no reader needs")
        .isLessThanOrEqualTo(GUIDE_WORDS_MAX);
  }

  @Test
  void all_pages_together_stay_within_the_limit() {
    assertThat(wordsOf(SourceTree.ofRepository(), EVERYWHERE))
        .as("words in Markdown; remove a repetition, or a topic that no reader needs")
        .isLessThanOrEqualTo(WORDS_MAX);
  }

  @Test
  void every_markdown_file_counts(@TempDir Path root) throws IOException {
    Path guide = Files.createDirectories(root.resolve("docs/guide"));
    Files.writeString(guide.resolve("a.md"), "# Two\n\n  more `words()`\n");
    Files.writeString(guide.resolve("api.yaml"), "not a page");
    Files.writeString(root.resolve("README.md"), "counts as well");

    assertThat(wordsOf(new SourceTree(root), EVERYWHERE)).isEqualTo(7);
    assertThat(wordsOf(new SourceTree(root), GUIDE)).isEqualTo(4);
  }

  private static long wordsOf(SourceTree tree, String directory) {
    return tree.files(name -> name.startsWith(directory) && name.endsWith(".md")).stream()
        .flatMap(page -> SourceTree.linesOf(page).stream())
        .mapToLong(line -> WORD.matcher(line).results().count())
        .sum();
  }
}
