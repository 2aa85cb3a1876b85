package io.vertxraft.checks;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The relative links and the anchors of a Markdown file, as GitHub renders them. */
final class MarkdownPage {
  private static final Pattern FENCE = Pattern.compile("\\s*(```|~~~).*");
  private static final Pattern HEADING = Pattern.compile("#{1,6} +(.*)");
  private static final Pattern HTML_ANCHOR = Pattern.compile("<a (?:id|name)=\"([^\"]+)\"");
  private static final Pattern URL = Pattern.compile("[a-z]+:.*");

  /** Matches an inline link, a reference definition or an HTML attribute. */
  private static final Pattern LINK =
      Pattern.compile("(?:\\]\\(|^\\[[^\\]^]+\\]: +| (?:href|src)=\")([^\\s)\"]+)");

  /** The lines of the file; those of code blocks are empty. */
  private final List<String> lines = new ArrayList<>();

  record Link(int line, String target) {
    String path() {
      return target.replaceFirst("#.*", "");
    }

    String anchor() {
      return target.replaceFirst("[^#]*#?", "");
    }
  }

  MarkdownPage(Path file) {
    boolean inCode = false;
    for (String line : SourceTree.linesOf(file)) {
      inCode ^= FENCE.matcher(line).matches();
      lines.add(inCode ? "" : line);
    }
  }

  List<Link> links() {
    List<Link> links = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      Matcher link = LINK.matcher(lines.get(i).replaceAll("`[^`]*`", "code"));
      while (link.find()) {
        if (!URL.matcher(link.group(1)).matches()) {
          links.add(new Link(i + 1, link.group(1)));
        }
      }
    }
    return links;
  }

  /** Returns the text outside code blocks, with each paragraph on one line. */
  List<String> paragraphs() {
    return Stream.of(String.join("\n", lines).split("\n\\s*\n|```|~~~", -1))
        .map(paragraph -> paragraph.replaceAll("\\s+", " "))
        .toList();
  }

  Set<String> anchors() {
    Set<String> anchors = new HashSet<>();
    for (String line : lines) {
      Matcher heading = HEADING.matcher(line);
      if (heading.matches()) {
        String slug = slugOf(heading.group(1));
        String anchor = slug;
        for (int repeat = 1; !anchors.add(anchor); repeat++) {
          anchor = slug + "-" + repeat;
        }
      }
      HTML_ANCHOR.matcher(line).results().forEach(found -> anchors.add(found.group(1)));
    }
    return anchors;
  }

  private static String slugOf(String heading) {
    return heading
        .strip()
        .replaceAll("\\]\\([^)]*\\)", "")
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^\\p{L}\\p{N}_ -]", "")
        .replace(' ', '-');
  }
}
