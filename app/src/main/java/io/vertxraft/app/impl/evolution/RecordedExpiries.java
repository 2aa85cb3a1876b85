package io.vertxraft.app.impl.evolution;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.index.DeclaredIndexes.Placed;
import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.types.Container;
import io.vertxraft.app.impl.types.TypePath;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The deadline by which the rows of each map may be removed, compared with one release's classes. A
 * leader records it while the map is empty, or on request. A leader that has the map without that
 * expiry withdraws the record, because its handlers may store overdue rows that are meant to stay.
 * Immutable.
 */
public final class RecordedExpiries {
  private static final String PREFIX = NameUses.PREFIX + "(expiry).";
  private static final String NONE = "none";

  /**
   * Looks like a discarded container to a library that does not obey the records. Such a leader
   * replaces its use before it writes, which voids them.
   */
  static final String SEAL = ".raft-expiries";

  private static final Map<String, String> SEALED =
      Map.of(SEAL, StoredKind.DISCARDED.text(), NameUses.PREFIX + SEAL, "obeyed");

  private final Schema<?> schema;
  private final boolean isSealed;
  private final NameUses uses;
  private final List<Placed> confirmed;
  private final List<Placed> unconfirmed;

  RecordedExpiries(Schema<?> schema, NameUses uses) {
    this.schema = schema;
    this.uses = uses;
    this.isSealed = uses.saved().entrySet().containsAll(SEALED.entrySet());
    this.confirmed = schema.expiries().stream().filter(this::isRecorded).toList();
    this.unconfirmed = schema.expiries().stream().filter(each -> !isRecorded(each)).toList();
  }

  private boolean isRecorded(Placed expiry) {
    return expiry.definition().deadline().equals(deadlineOf(expiry.definition().map()));
  }

  private String deadlineOf(String map) {
    return isSealed ? uses.saved().getOrDefault(PREFIX + map, NONE) : NONE;
  }

  /** Returns the expiries of the classes that are recorded. Only these remove rows. */
  public List<Placed> confirmed() {
    return confirmed;
  }

  /** Returns the other expiries of the classes. */
  public List<Placed> unconfirmed() {
    return unconfirmed;
  }

  /** Returns a text that is equal for releases whose maps expire by the same deadlines. */
  public static String digestOf(Schema<?> schema) {
    return Schema.digestOf(recording(schema.expiries()));
  }

  /** Returns the declarations that record expiries. */
  public static SortedMap<String, String> recording(List<Placed> expiries) {
    SortedMap<String, String> declarations = new TreeMap<>();
    expiries.forEach(
        each -> declarations.put(PREFIX + each.definition().map(), each.definition().deadline()));
    return declarations;
  }

  /**
   * Returns the declarations that withdraw the records which are void, or which the classes do not
   * share. The seal sorts after them.
   */
  SortedMap<String, String> undeclared() {
    SortedMap<String, String> declarations = new TreeMap<>();
    if (!isSealed && !unconfirmed.isEmpty()) {
      uses.saved()
          .forEach(
              (path, deadline) -> {
                if (path.startsWith(PREFIX) && !deadline.equals(NONE)) {
                  declarations.put(path, NONE);
                }
              });
      declarations.putAll(SEALED);
    }
    for (Container map : schema.containers()) {
      if (!deadlineOf(map.name()).equals(NONE)) {
        declarations.put(PREFIX + map.name(), NONE);
      }
    }
    confirmed.forEach(each -> declarations.remove(PREFIX + each.definition().map()));
    return declarations;
  }

  /**
   * Says why the classes must have a component that they lack, or returns null. A row that they
   * replaced would inherit the deadline of the earlier one.
   */
  String lackedDeadline(TypePath lacked) {
    TypePath deadline = Schema.pathOfDeadline(lacked.container(), deadlineOf(lacked.container()));
    return deadline != null && uses.isRead(lacked) && deadline.isWithin(lacked.ofComponents())
        ? format(
            "the classes lack %s, by which the rows expire: deploy a release that has it. To end"
                + " the expiry, let such a release without @Expires lead",
            lacked)
        : null;
  }
}
