package io.vertxraft.app.impl.evolution;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.types.TypePath;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The order in which leaders have added components and containers. A rollback lacks only the latest
 * names, so a release that lacks a name and has a later one has dropped it.
 */
record NameOrder(Schema<?> schema, Map<TypePath, StoredKind> stored, NameUses uses) {
  /**
   * Has the rank of the last release that added names, and its digest. A name's rank is under this
   * path, followed by its own.
   */
  private static final String ADDED = NameUses.PREFIX + "(added)";

  /**
   * Returns the ranks that a leader with these classes must declare, before their types. Names that
   * are in use but have no rank precede those that it adds.
   */
  SortedMap<String, String> undeclared() {
    SortedMap<String, String> ranks = new TreeMap<>();
    if (names().noneMatch(name -> isAdded(name) || rankOf(name) == null)) {
      return ranks;
    }
    String digest = schema.digestOfPaths();
    String[] last = uses.saved().getOrDefault(ADDED, "0 ").split(" ", -1);
    // A declaration may span entries and terms, and must give all its names the same rank.
    long rank = Long.parseLong(last[0]) + (last[1].equals(digest) ? 0 : 2);
    ranks.put(ADDED, rank + " " + digest);
    names()
        .filter(name -> isAdded(name) || rankOf(name) == null)
        .forEach(name -> ranks.put(ADDED + name, Long.toString(isAdded(name) ? rank : rank - 1)));
    ranks.entrySet().removeIf(each -> each.getValue().equals(uses.saved().get(each.getKey())));
    return ranks;
  }

  /** Names the later name that makes the lack of another no rollback, or returns null. */
  String drop(TypePath lacked) {
    Long rank = rankOf(lacked);
    if (rank == null || !uses.isRead(lacked)) {
      return null;
    }
    return names()
        // The rollback of a removal has the retired name again.
        .filter(name -> !schema.retires(name))
        .filter(name -> isNewBeside(name, lacked) || (rankOf(name) != null && rankOf(name) > rank))
        .findFirst()
        .map(
            later ->
                format(
                    "the classes lack %s, which the last leading release reads, and have %s, which"
                        + " was added later, so they are no rollback: keep %1$s, retire it, and"
                        + " discard it in the release after that",
                    lacked, later))
        .orElse(null);
  }

  private Stream<TypePath> names() {
    return schema.paths().keySet().stream().filter(path -> path.owner() != null);
  }

  /** A name that returns after a rollback counts as new. */
  private boolean isAdded(TypePath name) {
    return !StoredKind.hasValues(stored, name) || uses.isLacked(name);
  }

  /**
   * Returns whether a name has never been declared, or was withdrawn from the same record.
   * Elsewhere, the last leader may instead have dropped an empty map or a subtype.
   */
  private boolean isNewBeside(TypePath name, TypePath lacked) {
    return !stored.containsKey(name)
        || (name.isBeside(lacked)
            && !name.isContainer()
            && StoredKind.hasValues(stored, name)
            && uses.isLacked(name));
  }

  private Long rankOf(TypePath name) {
    String rank = uses.saved().get(ADDED + name);
    return rank == null ? null : Long.valueOf(rank);
  }
}
