package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import java.util.Map;

/** Says what the previous release of a transactional model does to a component that it lacks. */
final class AddedComponent {
  private AddedComponent() {}

  /**
   * Returns the notice for a path that the state gains; null if it is a subtype or a constant.
   *
   * @param kinds the kinds of the state by path
   */
  static String notice(String path, Map<String, String> kinds) {
    int dot = path.lastIndexOf('.');
    String owner = path.substring(0, Math.max(0, dot));
    if (!path.substring(dot + 1).matches("[^\\[(=]+")) {
      return null;
    }
    return "notice: the previous release " + effect(path, owner, kinds);
  }

  private static String effect(String path, String owner, Map<String, String> kinds) {
    if (owner.isEmpty()) {
      return format("keeps the rows of %s, and does not update them", path);
    } else if (isInElement(owner, kinds)) {
      return format("keeps %s in an unchanged element, and unsets it in one that it edits", path);
    }
    return format(
        "keeps %s in a record that it replaces, and unsets it in an edited copy under another key%s",
        path, owner.contains("(") ? " or of another subtype" : "");
  }

  /** Returns whether a path leads through an element of a list or set, or a key of a map. */
  private static boolean isInElement(String path, Map<String, String> kinds) {
    return path.contains("[key]")
        || kinds.entrySet().stream()
            .filter(each -> each.getValue().equals("list") || each.getValue().equals("set"))
            .anyMatch(each -> path.startsWith(each.getKey() + "[*]"));
  }
}
