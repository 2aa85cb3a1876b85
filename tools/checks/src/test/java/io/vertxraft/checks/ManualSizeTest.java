package io.vertxraft.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Limits the guide. Words are counted as {@code wc -w} does, with code and tables. */
class ManualSizeTest {
  private static final String GUIDE = "docs/guide/";
  private static final long GUIDE_WORDS_MAX = 65_900;
  private static final Pattern WORD = Pattern.compile("\\S+");

  @Test
  void the_guide_stays_within_its_limit() {
    assertThat(guideWordsOf(SourceTree.ofRepository()))
        .as("words in docs/guide; remove a repetition, or a topic that no reader needs")
        .isLessThanOrEqualTo(GUIDE_WORDS_MAX);
  }

  @Test
  void only_the_markdown_files_of_the_guide_count(@TempDir Path root) throws IOException {
    Path guide = Files.createDirectories(root.resolve("docs/guide"));
    Files.writeString(guide.resolve("a.md"), "# Two\n\n  more `words()`\n");
    Files.writeString(guide.resolve("api.yaml"), "not a page");
    Files.writeString(root.resolve("README.md"), "outside the guide");

    assertThat(guideWordsOf(new SourceTree(root))).isEqualTo(4);
  }

  private static long guideWordsOf(SourceTree tree) {
    return tree.files(name -> name.startsWith(GUIDE) && name.endsWith(".md")).stream()
        .flatMap(page -> SourceTree.linesOf(page).stream())
        .mapToLong(line -> WORD.matcher(line).results().count())
        .sum();
  }
}
