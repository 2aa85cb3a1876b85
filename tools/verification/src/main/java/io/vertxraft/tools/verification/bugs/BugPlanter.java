package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.impl.text.Text.format;

import java.util.LinkedHashMap;
import java.util.Map;

/** Injects a bug by editing and compiling the product's sources. Needs a JDK. */
public final class BugPlanter {
  private final ProductSources sources;
  private final MemoryCompiler compiler = new MemoryCompiler();

  /**
   * Creates an injector for the product on the class path.
   *
   * @throws PlantingException if this runtime has no compiler
   */
  public BugPlanter() {
    this(ProductSources.current());
  }

  /** Creates an injector for the given sources. */
  public BugPlanter(ProductSources sources) {
    this.sources = sources;
  }

  /**
   * Returns the product with a bug.
   *
   * @throws PlantingException if the bug is pending, a snippet does not occur exactly once, or the
   *     result does not compile
   */
  public PlantedProduct plant(PlantedBug bug) {
    if (bug.isPending()) {
      throw new PlantingException(
          format(
              "bug '%s' cannot be injected because it needs the unimplemented feature %s",
              bug.name(), bug.rule()));
    }
    Map<String, String> changed = edit(sources, bug);
    try {
      return new PlantedProduct(
          bug, new PlantedLoader(compiler.compile(changed), BugPlanter.class.getClassLoader()));
    } catch (MemoryCompiler.CompileException e) {
      throw new PlantingException(
          format("bug '%s' does not compile; fix its edits:%s", bug.name(), e.getMessage()), e);
    }
  }

  /** Returns the source of each class that a bug changes, with its edits. Needs no compiler. */
  public static Map<String, String> edit(ProductSources sources, PlantedBug bug) {
    Map<String, String> changed = new LinkedHashMap<>();
    for (SourceEdit edit : bug.edits()) {
      String text = changed.get(edit.className());
      changed.put(
          edit.className(), apply(bug, edit, text == null ? sourceOf(sources, bug, edit) : text));
    }
    return changed;
  }

  private static String sourceOf(ProductSources sources, PlantedBug bug, SourceEdit edit) {
    String text = sources.find(edit.className());
    if (text == null) {
      throw new PlantingException(
          format(
              "bug '%s' changes %s, whose source is not available: run from the repository,"
                  + " or from a jar that includes the sources",
              bug.name(), edit.className()));
    }
    return text;
  }

  private static String apply(PlantedBug bug, SourceEdit edit, String text) {
    int at = text.indexOf(edit.snippet());
    if (at < 0) {
      throw stale(bug, edit, "does not occur");
    }
    if (text.indexOf(edit.snippet(), at + 1) >= 0) {
      throw stale(bug, edit, "occurs more than once");
    }
    return text.substring(0, at)
        + edit.replacement()
        + text.substring(at + edit.snippet().length());
  }

  private static PlantingException stale(PlantedBug bug, SourceEdit edit, String how) {
    return new PlantingException(
        format(
            "bug '%s' is stale: its snippet %s in %s; update the bug to match the source."
                + " Snippet:%n%s",
            bug.name(), how, edit.className(), edit.snippet()));
  }
}
