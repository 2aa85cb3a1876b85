package io.vertxraft.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the descriptions of the library modules with their poms. */
class ModuleDocsTest {
  private static final Path ROOT = SourceTree.ofRepository().root();
  private static final Pattern ARTIFACT = Pattern.compile("</parent>\\s*<artifactId>([^<]+)<");
  private static final Pattern DEPENDENCY =
      Pattern.compile("(?s)\\n    <dependency>(.*?)</dependency>");
  private static final Pattern ARROW = Pattern.compile("  (.+) (-->|-\\. optional \\.->) (.+)");

  private record Arrow(String from, String to, boolean isOptional) {}

  @Test
  void the_diagram_shows_every_dependency_that_no_other_implies() {
    List<Arrow> all = declared();

    assertThat(drawn())
        .containsExactlyInAnyOrderElementsOf(
            all.stream().filter(arrow -> !isImplied(arrow, all)).toList());
  }

  @Test
  void every_module_has_a_readme_that_names_its_artifact() {
    for (String module : ProductClasses.MODULES) {
      assertThat(read(module + "/README.md")).as(module).contains("`" + artifactOf(module) + "`");
    }
  }

  private static List<Arrow> declared() {
    Map<String, String> modules = new HashMap<>();
    ProductClasses.MODULES.forEach(module -> modules.put(artifactOf(module), module));
    List<Arrow> arrows = new ArrayList<>();
    for (String module : ProductClasses.MODULES) {
      for (MatchResult found : DEPENDENCY.matcher(read(module + "/pom.xml")).results().toList()) {
        String xml = found.group(1);
        String target = modules.get(xml.split("</?artifactId>", -1)[1]);
        if (target != null && !xml.contains("<scope>test")) {
          arrows.add(new Arrow(module, target, xml.contains("<optional>true")));
        }
      }
    }
    return arrows;
  }

  private static boolean isImplied(Arrow arrow, List<Arrow> all) {
    return all.stream()
        .filter(first -> first.from().equals(arrow.from()) && !first.equals(arrow))
        .anyMatch(first -> brings(first, arrow.to(), all));
  }

  /** Returns whether a dependency brings a module in, which an optional one does not. */
  private static boolean brings(Arrow arrow, String module, List<Arrow> all) {
    return !arrow.isOptional()
        && (arrow.to().equals(module)
            || all.stream()
                .anyMatch(next -> next.from().equals(arrow.to()) && brings(next, module, all)));
  }

  private static List<Arrow> drawn() {
    String diagram = read("docs/design.md").split("```mermaid", -1)[1].split("```", -1)[0];
    List<Arrow> arrows = new ArrayList<>();
    for (MatchResult line : ARROW.matcher(diagram.replaceAll("\\[.*]", "")).results().toList()) {
      for (String from : line.group(1).split(" & ", -1)) {
        for (String to : line.group(3).split(" & ", -1)) {
          arrows.add(new Arrow(from, to, line.group(2).contains("optional")));
        }
      }
    }
    return arrows;
  }

  private static String artifactOf(String module) {
    return ARTIFACT.matcher(read(module + "/pom.xml")).results().findFirst().orElseThrow().group(1);
  }

  private static String read(String file) {
    return String.join("\n", SourceTree.linesOf(ROOT.resolve(file)));
  }
}
