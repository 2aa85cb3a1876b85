package io.vertxraft.checks;

import static io.vertxraft.impl.text.Text.format;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The ids of invariants in sources and documents are defined on one page. */
class InvariantsTest {
  private static final String PAGE = "docs/internals/invariants.md";
  private static final Pattern ID = Pattern.compile("\\b([IL]\\d{1,2}|R-?\\d\\d)\\b");

  @Test
  void every_cited_id_is_defined() {
    SourceTree tree = SourceTree.ofRepository();
    Set<String> defined =
        SourceTree.linesOf(tree.root().resolve(PAGE)).stream()
            .filter(line -> line.startsWith("| "))
            .map(row -> row.split(" ", -1)[1])
            .collect(toSet());

    List<String> undefined = new ArrayList<>();
    for (Path file : tree.files(name -> name.endsWith(".java") || name.endsWith(".md"))) {
      List<String> lines = SourceTree.linesOf(file);
      for (int line = 0; line < lines.size(); line++) {
        Matcher cited = ID.matcher(lines.get(line));
        while (cited.find()) {
          if (!defined.contains(cited.group())) {
            undefined.add(format("%s:%d %s", tree.nameOf(file), line + 1, cited.group()));
          }
        }
      }
    }

    assertThat(undefined).as("ids to define in %s, or to replace by a name", PAGE).isEmpty();
  }
}
