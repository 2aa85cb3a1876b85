package io.vertxraft.checks;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Documents and messages use the field's standard terms. */
class GlossaryTest {
  /** Only phrases that have no legitimate use here, each with the term that replaces it. */
  private static final List<Map.Entry<Pattern, String>> GLOSSARY =
      List.of(
          term("anew", "again, from scratch"),
          term("under way", "in flight, in progress"),
          term("mend(s|ed|ing)?", "fix, repair"),
          term("call(s|ed|ing)? (it |that )?off", "cancel"),
          term("(stands?|stood|standing) still", "pause, stall"),
          term("hand(s|ed|ing)? over", "transfer leadership"),
          term("signs? of life", "keep-alive"),
          term("planted", "injected"),
          term("whoever", "the subject's name"),
          term("(comes?|came) up", "start"),
          term("for ever", "permanently"),
          term("found(ing|ers?)", "bootstrap, initial members"),
          term("short of room", "low on disk space"));

  /** It holds a text that earlier releases have stored. */
  private static final String EXEMPT = ".*/format/PlannedElections\\.java";

  private static final String DOCUMENTS =
      ".*\\.md|.*/src/main/.*\\.(js|html)|docs/.*\\.(json|ya?ml)";
  private static final String SOURCES = ".*/src/main/.*\\.java";

  private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");

  private static Map.Entry<Pattern, String> term(String phrase, String standard) {
    // With a hyphen beside it, the word is part of an identifier.
    return entry(Pattern.compile("(?i)(?<![\\w-])" + phrase + "(?![\\w-])"), standard);
  }

  @Test
  void documents_and_messages_use_standard_terms() {
    assertThat(offendersOf(SourceTree.ofRepository())).isEmpty();
  }

  @Test
  void phrases_are_reported_in_prose_strings_and_text_blocks_but_not_in_code(@TempDir Path root)
      throws IOException {
    Path sources = Files.createDirectories(root.resolve("core/src/main/java"));
    Files.writeString(root.resolve("README.md"), "Run `second-founding`.\nWhoever starts it.\n");
    Files.writeString(
        sources.resolve("A.java"),
        "int founders;\nfail(\"start anew\");\nhelp(\"\"\"\n  to mend it\n  \"\"\", founders);\n");

    assertThat(offendersOf(new SourceTree(root)))
        .containsExactly(
            "README.md:2 'Whoever': use the subject's name",
            "core/src/main/java/A.java:2 'anew': use again, from scratch",
            "core/src/main/java/A.java:4 'mend': use fix, repair");
  }

  private static List<String> offendersOf(SourceTree tree) {
    List<String> offenders = new ArrayList<>();
    for (Path file :
        tree.files(name -> name.matches(DOCUMENTS + '|' + SOURCES) && !name.matches(EXEMPT))) {
      String name = tree.nameOf(file);
      List<String> lines = SourceTree.linesOf(file);
      List<String> texts = name.endsWith(".java") ? stringsOf(lines) : lines;
      for (int line = 0; line < texts.size(); line++) {
        for (Map.Entry<Pattern, String> term : GLOSSARY) {
          Matcher found = term.getKey().matcher(texts.get(line));
          if (found.find()) {
            offenders.add(
                format("%s:%d '%s': use %s", name, line + 1, found.group(), term.getValue()));
          }
        }
      }
    }
    return offenders;
  }

  /** Returns the string literals and text block content of each line. */
  private static List<String> stringsOf(List<String> lines) {
    List<String> strings = new ArrayList<>();
    boolean inTextBlock = false;
    for (String line : lines) {
      int delimiter = line.indexOf("\"\"\"");
      if (inTextBlock) {
        strings.add(delimiter < 0 ? line : line.substring(0, delimiter));
      } else {
        strings.add(
            String.join(" ", STRING.matcher(line).results().map(MatchResult::group).toList()));
      }
      inTextBlock ^= delimiter >= 0;
    }
    return strings;
  }
}
