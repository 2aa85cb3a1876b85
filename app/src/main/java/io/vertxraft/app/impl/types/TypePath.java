package io.vertxraft.app.impl.types;

/**
 * A place in the rows of a state, such as {@code .accounts[*].status(Open).since}.
 *
 * @param container the name of the map or value in which it lies
 * @param owner the path of the record if the last step is a component, which is empty for a
 *     container; otherwise null
 */
public record TypePath(String text, String container, String owner)
    implements Comparable<TypePath> {
  /** The steps to a component, an element or key, a subtype and a constant begin with these. */
  private static final String STEPS = ".[(=";

  public static TypePath parse(String text) {
    int containerEnd = 1;
    while (containerEnd < text.length() && !beginsStep(text, containerEnd)) {
      containerEnd++;
    }
    int last = text.length() - 1;
    while (!beginsStep(text, last)) {
      last--;
    }
    return new TypePath(
        text,
        text.substring(1, containerEnd),
        text.charAt(last) == '.' ? text.substring(0, last) : null);
  }

  private static boolean beginsStep(String text, int at) {
    return STEPS.indexOf(text.charAt(at)) >= 0;
  }

  public boolean isContainer() {
    return "".equals(owner);
  }

  /** Returns the name of a component or container. */
  public String name() {
    return text.substring(owner.length() + 1);
  }

  /** Returns the path of another component of the same record. */
  public TypePath beside(String name) {
    return parse(owner + "." + name);
  }

  /** Omits the steps into collections and subtypes, which {@code Index.by} does not name. */
  public TypePath ofComponents() {
    return parse(text.replaceAll("\\[\\*]|\\([^)]*\\)", ""));
  }

  /** Returns whether both are components of the same record. */
  public boolean isBeside(TypePath other) {
    return owner != null && owner.equals(other.owner);
  }

  /** Returns the path whose presence records that a component beside this one has replaced it. */
  public TypePath replacedBy(TypePath other) {
    return parse(text + "=(" + other.name() + ")");
  }

  /** Returns whether a path is one that {@link #replacedBy} returns for this one. */
  public boolean isReplacedAt(TypePath marker) {
    return marker.text.startsWith(text + "=(");
  }

  /** Returns whether this is the other path, or continues it. */
  public boolean isWithin(TypePath other) {
    return text.startsWith(other.text) && (equals(other) || beginsStep(text, other.text.length()));
  }

  @Override
  public int compareTo(TypePath other) {
    return text.compareTo(other.text);
  }

  @Override
  public String toString() {
    return text;
  }
}
