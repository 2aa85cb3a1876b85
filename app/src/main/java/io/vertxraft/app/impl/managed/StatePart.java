package io.vertxraft.app.impl.managed;

import io.vertxraft.app.impl.managed.StateProbe.Access;
import io.vertxraft.app.impl.managed.StateProbe.Change;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What a release can add or discard: a container, or a component of a stored class. Immutable. */
public final class StatePart {
  /** What some rows show about a component, from the weakest evidence to the strongest. */
  public enum Evidence {
    /** No row holds a record of its class. */
    NO_RECORD,
    /** Every such record lacks a value in it. */
    NEVER_SET,
    /** Records have values in it, and can be read without them. */
    OPTIONAL,
    /** A record cannot be read without its value. */
    REQUIRED;

    /** Returns whether a row has a value in the part. */
    public boolean isSet() {
      return this == OPTIONAL || this == REQUIRED;
    }
  }

  /** Null for a container. */
  private final RecordType owner;

  private final String name;
  private final List<String> paths = new ArrayList<>();

  private StatePart(RecordType owner, String name) {
    this.owner = owner;
    this.name = name;
  }

  /** Returns the parts of a state, except for those of the containers' keys. */
  public static List<StatePart> of(Schema<?> schema) {
    Map<List<Object>, StatePart> parts = new LinkedHashMap<>();
    for (TypePath path : schema.paths().keySet()) {
      RecordType owner = schema.recordAt(path.owner());
      if (owner != null || path.isContainer()) {
        String name = path.text().substring(path.owner().length() + 1);
        List<Object> identity = List.of(owner == null ? schema.type() : owner.type(), name);
        parts.computeIfAbsent(identity, key -> new StatePart(owner, name)).paths.add(path.text());
      }
    }
    return List.copyOf(parts.values());
  }

  /** Returns its places among the {@link Schema#kinds}. */
  public List<String> paths() {
    return List.copyOf(paths);
  }

  public boolean isContainer() {
    return owner == null;
  }

  /** Returns whether this is a container that a call has looked into without maintaining it. */
  public boolean isOnlyReadIn(Access access) {
    return isContainer() && access.onlyReads(name);
  }

  /**
   * Examines this part in the rows that some calls have stored. A container counts as a component
   * of the state, which each of its rows sets.
   */
  public Evidence evidenceIn(Stream<Access> calls) {
    return strongest(
        calls
            .flatMap(call -> call.changes.stream())
            .map(change -> evidenceIn(change.container(), change.row())));
  }

  /** Examines this part in the rows of a state. */
  public Evidence evidenceIn(ManagedState<?> state) {
    return strongest(
        state.schema().containers().stream()
            .flatMap(
                container ->
                    state.table(container.name()).rows().values().stream()
                        .map(row -> evidenceIn(container, Json.of(row)))));
  }

  private static Evidence strongest(Stream<Evidence> ofRows) {
    return ofRows.max(Evidence::compareTo).orElse(Evidence.NO_RECORD);
  }

  private Evidence evidenceIn(Container container, Json row) {
    if (isContainer()) {
      boolean isSet = container.name().equals(name) && !row.equals(Json.NONE);
      return isSet ? Evidence.OPTIONAL : Evidence.NEVER_SET;
    }
    Omission omission = new Omission();
    Json rest = new ComponentFilter(omission, false).apply(container.valueType(), row);
    if (!omission.hasOmitted) {
      return omission.hasMetOwner ? Evidence.NEVER_SET : Evidence.NO_RECORD;
    }
    return decodes(container.valueType(), rest) ? Evidence.OPTIONAL : Evidence.REQUIRED;
  }

  /** Returns whether the class of this component accepts a record in which nothing is set. */
  public boolean acceptsEmptyRecord() {
    return decodes(owner, new Json("{}"));
  }

  private static boolean decodes(ValueType type, Json value) {
    try {
      type.decode(value.toBytes());
      return true;
    } catch (RuntimeException | AssertionError rejected) {
      return false;
    }
  }

  /** Returns a row without this part; null if that is its container. */
  byte[] without(Container container, byte[] row) {
    if (isContainer()) {
      return container.name().equals(name) ? null : row;
    }
    return filter(container, Json.of(row), false).toBytes();
  }

  /** Returns changes without this part, in a form that can be compared. */
  List<Change> without(List<Change> changes) {
    if (isContainer()) {
      return changes.stream().filter(each -> !each.container().name().equals(name)).toList();
    }
    return changes.stream()
        .map(it -> new Change(it.container(), it.keys(), filter(it.container(), it.row(), true)))
        .toList();
  }

  private Json filter(Container container, Json row, boolean sorts) {
    return new ComponentFilter(new Omission(), sorts).apply(container.valueType(), row);
  }

  /** Omits this component, and notes what it has met. */
  private final class Omission implements ComponentFilter.Condition {
    private boolean hasMetOwner;
    private boolean hasOmitted;

    @Override
    public void enter(RecordType record) {
      hasMetOwner |= record.type() == owner.type();
    }

    @Override
    public boolean test(RecordType record, String component, Map<String, Json> values) {
      boolean omits = record.type() == owner.type() && component.equals(name);
      hasOmitted |= omits;
      return !omits;
    }
  }
}
