package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import java.util.Map;
import java.util.Set;

/** Says what the previous release of a transactional model does to a component that it lacks. */
final class AddedComponent {
  private AddedComponent() {}

  /**
   * Returns the notice for a component or container that the state gains.
   *
   * @param kinds the kinds of the state by path
   */
  static String notice(String path, Map<String, String> kinds) {
    return "notice: the previous release " + effect(path, ownerOf(path), kinds);
  }

  /** Returns the path of a component's record, which is empty for a container; otherwise null. */
  static String ownerOf(String path) {
    int dot = path.lastIndexOf('.');
    return dot >= 0 && path.substring(dot + 1).matches("[^\\[(=]+") ? path.substring(0, dot) : null;
  }

  private static String effect(String path, String owner, Map<String, String> kinds) {
    if (owner.isEmpty()) {
      return format("keeps the rows of %s, and does not update them", path);
    } else if (isInKeyOrElement(owner, kinds, Set.of("list", "set"))) {
      return format("keeps %s in an unchanged element, and unsets it in one that it edits", path);
    }
    return format(
        "keeps %s in a record that it replaces, and unsets it in an edited copy under another key%s",
        path, owner.contains("(") ? " or of another subtype" : "");
  }

  /** Returns whether a path leads through a key of a map, or an element of some collections. */
  static boolean isInKeyOrElement(String path, Map<String, String> kinds, Set<String> collections) {
    return path.contains("[key]")
        || kinds.entrySet().stream()
            .filter(each -> collections.contains(each.getValue()))
            .anyMatch(each -> path.startsWith(each.getKey() + "[*]"));
  }
}
