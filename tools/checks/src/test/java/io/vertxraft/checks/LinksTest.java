package io.vertxraft.checks;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the relative links and anchors of all Markdown files, and the index of the manual. */
class LinksTest {
  @Test
  void every_relative_link_and_anchor_resolves() {
    assertThat(brokenLinksOf(SourceTree.ofRepository())).isEmpty();
  }

  @Test
  void the_index_lists_every_page_of_the_manual() {
    SourceTree tree = SourceTree.ofRepository();
    Path index = tree.files("docs/README.md"::equals).get(0);
    List<Path> listed =
        new MarkdownPage(index).links().stream().map(link -> fileOf(index, link)).toList();

    assertThat(listed).containsAll(tree.files(name -> name.matches("docs/(?!README\\.md).*\\.md")));
  }

  @Test
  void missing_files_and_anchors_are_reported(@TempDir Path root) throws IOException {
    Files.writeString(
        root.resolve("b c.md"),
        """
        # The `apply()` call: [what_it](a.md) does
        ## Limits
        ## Limits
        <a id="manual"></a>
        ```sh
        # comment
        ```
        """);
    Files.writeString(
        root.resolve("a.md"),
        """
        # Top
        [good](b%20c.md#the-apply-call-what_it-does), [good](b%20c.md#limits-1 "title"), [good](#top)
        [good](b%20c.md#manual), [external](https://example.org/x#y), `[code](no.md)`
        ```
        [code](no.md)
        ```
        [wrapped
        text](gone.md) ![image](gone.png)
        [`comment`](b%20c.md#comment) [own](#bottom)
        [reference]: gone.txt
        <img src="gone.svg">
        """);

    assertThat(brokenLinksOf(new SourceTree(root)))
        .containsExactly(
            "a.md:8 gone.md: no such file",
            "a.md:8 gone.png: no such file",
            "a.md:9 b%20c.md#comment: no such heading",
            "a.md:9 #bottom: no such heading",
            "a.md:10 gone.txt: no such file",
            "a.md:11 gone.svg: no such file");
  }

  private static List<String> brokenLinksOf(SourceTree tree) {
    List<String> broken = new ArrayList<>();
    for (Path page : tree.files(name -> name.endsWith(".md"))) {
      for (MarkdownPage.Link link : new MarkdownPage(page).links()) {
        String problem = problemOf(fileOf(page, link), link.anchor());
        if (problem != null) {
          broken.add(
              format("%s:%d %s: %s", tree.nameOf(page), link.line(), link.target(), problem));
        }
      }
    }
    return broken;
  }

  private static String problemOf(Path file, String anchor) {
    if (!Files.exists(file)) {
      return "no such file";
    }
    if (anchor.isEmpty()) {
      return null;
    }
    Path page = Files.isDirectory(file) ? file.resolve("README.md") : file;
    if (!page.toString().endsWith(".md")) {
      return null; // an anchor in a source file is a line number
    }
    boolean found = Files.exists(page) && new MarkdownPage(page).anchors().contains(anchor);
    return found ? null : "no such heading";
  }

  private static Path fileOf(Path page, MarkdownPage.Link link) {
    return link.path().isEmpty()
        ? page
        : page.resolveSibling(URLDecoder.decode(link.path(), StandardCharsets.UTF_8)).normalize();
  }
}
