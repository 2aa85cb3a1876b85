package io.vertxraft.app.impl.evolution;

import io.vertxraft.app.impl.evolution.StateProbe.Access;
import io.vertxraft.app.impl.evolution.StateProbe.Change;
import io.vertxraft.app.impl.rows.ManagedState;
import io.vertxraft.app.impl.rows.Schema;
import io.vertxraft.app.impl.types.ComponentFilter;
import io.vertxraft.app.impl.types.Container;
import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.RecordType;
import io.vertxraft.app.impl.types.TypePath;
import io.vertxraft.app.impl.types.ValueType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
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
  private final ValueType type;
  private final List<String> paths = new ArrayList<>();
  private final Set<String> containers = new HashSet<>();

  private StatePart(Schema<?> schema, RecordType owner, String name) {
    this.owner = owner;
    this.name = name;
    this.type =
        owner == null
            ? schema.containers().get(schema.positionOf(name)).valueType()
            : owner.typeOf(name);
  }

  /** Returns the parts of a state, except for those of the containers' keys. */
  public static List<StatePart> of(Schema<?> schema) {
    Map<List<Object>, StatePart> parts = new LinkedHashMap<>();
    for (TypePath path : schema.paths().keySet()) {
      RecordType owner = schema.recordAt(path.owner());
      if (owner != null || path.isContainer()) {
        String name = path.text().substring(path.owner().length() + 1);
        List<Object> identity = List.of(owner == null ? schema.type() : owner.type(), name);
        StatePart part = parts.computeIfAbsent(identity, key -> new StatePart(schema, owner, name));
        part.paths.add(path.text());
        part.containers.add(path.container());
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
                    state.table(container.name()).rows().stream()
                        .map(row -> evidenceIn(container, Json.of(row.getValue())))));
  }

  private static Evidence strongest(Stream<Evidence> ofRows) {
    return ofRows.max(Evidence::compareTo).orElse(Evidence.NO_RECORD);
  }

  private Evidence evidenceIn(Container container, Json row) {
    List<Json> values = valuesIn(container, row);
    if (values.isEmpty()) {
      return isContainer() ? Evidence.NEVER_SET : Evidence.NO_RECORD;
    } else if (values.stream().allMatch(Json.NONE::equals)) {
      return Evidence.NEVER_SET;
    }
    Json rest = replace(container, row, value -> Json.NONE);
    return container.valueType().decodes(rest) ? Evidence.OPTIONAL : Evidence.REQUIRED;
  }

  /** Returns whether the class of this component accepts a record in which nothing is set. */
  public boolean acceptsEmptyRecord() {
    return owner.decodes(new Json("{}"));
  }

  /**
   * Returns whether a call maintains this part: it writes to the container, or stores a row with
   * another value in the component than the replaced row has.
   */
  public boolean isMaintainedIn(Access call) {
    return call.changes.stream().anyMatch(this::isMaintainedBy);
  }

  private boolean isMaintainedBy(Change change) {
    Container container = change.container();
    if (isContainer()) {
      return container.name().equals(name);
    }
    return !change.row().equals(Json.NONE)
        && !setValuesIn(container, change.row()).equals(setValuesIn(container, change.replaced()));
  }

  private List<Json> setValuesIn(Container container, Json row) {
    return valuesIn(container, row).stream().filter(value -> !value.equals(Json.NONE)).toList();
  }

  /** Returns the type of the component, or of the container's rows. */
  ValueType type() {
    return type;
  }

  /** Returns this part's value in each record of a row; that of a container is the row itself. */
  List<Json> valuesIn(Container container, Json row) {
    List<Json> values = new ArrayList<>();
    replace(
        container,
        row,
        value -> {
          values.add(value);
          return value;
        });
    return values;
  }

  /** Returns a row with other values in this part, among which {@link Json#NONE} is unset. */
  Json replace(Container container, Json row, UnaryOperator<Json> values) {
    if (!containers.contains(container.name())) {
      return row;
    } else if (isContainer()) {
      return values.apply(row);
    }
    return new ComponentFilter(new Replacement(values), false).apply(container.valueType(), row);
  }

  /** Returns changes without this part, in a form that can be compared. */
  List<Change> without(List<Change> changes) {
    if (isContainer()) {
      return changes.stream().filter(each -> !isMaintainedBy(each)).toList();
    }
    ComponentFilter filter = new ComponentFilter(new Replacement(value -> Json.NONE), true);
    return changes.stream()
        .map(
            each -> {
              Json rest =
                  containers.contains(each.container().name())
                      ? filter.apply(each.container().valueType(), each.row())
                      : each.row();
              return new Change(each.container(), each.keys(), Json.NONE, rest);
            })
        .toList();
  }

  /** Replaces the value of this component in each record of its class. */
  private final class Replacement implements ComponentFilter.Condition {
    private final UnaryOperator<Json> values;

    Replacement(UnaryOperator<Json> values) {
      this.values = values;
    }

    @Override
    public void enter(RecordType met, Map<String, Json> record) {
      if (met.type() == owner.type()) {
        record.put(name, values.apply(record.getOrDefault(name, Json.NONE)));
      }
    }

    @Override
    public boolean test(RecordType met, String component, Map<String, Json> record) {
      return !record.get(component).equals(Json.NONE);
    }
  }
}
