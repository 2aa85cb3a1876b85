package io.vertxraft.app.impl.evolution;

import io.vertxraft.app.impl.evolution.StateProbe.Access;
import io.vertxraft.app.impl.evolution.StateProbe.Change;
import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.types.Container;
import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.RecordType;
import io.vertxraft.app.impl.types.TypePath;
import io.vertxraft.app.impl.types.ValueType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What a release can add or discard: a container, or a component of a stored class. Immutable. */
public abstract sealed class StatePart permits ContainerPart, ComponentPart {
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

  /** A component is one part wherever its class is stored. */
  private record Identity(Class<?> owner, String name) {}

  private final List<TypePath> places;

  StatePart(List<TypePath> places) {
    this.places = List.copyOf(places);
  }

  /** Returns the parts of a state, except for those of the containers' keys. */
  public static List<StatePart> of(Schema<?> schema) {
    Map<Identity, List<TypePath>> placesOfParts = new LinkedHashMap<>();
    for (TypePath path : schema.paths().keySet()) {
      RecordType record = schema.recordAt(path.owner());
      if (record != null || path.isContainer()) {
        Class<?> owner = record != null ? record.type() : schema.type();
        placesOfParts
            .computeIfAbsent(new Identity(owner, path.name()), part -> new ArrayList<>())
            .add(path);
      }
    }
    return placesOfParts.values().stream().map(places -> at(schema, places)).toList();
  }

  private static StatePart at(Schema<?> schema, List<TypePath> places) {
    TypePath first = places.get(0);
    String name = first.name();
    RecordType record = schema.recordAt(first.owner());
    return record != null
        ? new ComponentPart(record, name, places)
        : new ContainerPart(schema.containers().get(schema.positionOf(name)), places);
  }

  /** Returns its places among the {@link Schema#kinds}. */
  public List<String> paths() {
    return places.stream().map(TypePath::text).toList();
  }

  /** Returns whether the rows of a container can hold this part. */
  boolean occursIn(Container container) {
    return places.stream().anyMatch(place -> place.container().equals(container.name()));
  }

  public abstract boolean isContainer();

  /** Returns whether this is a container that a call has looked into without maintaining it. */
  public abstract boolean isOnlyReadIn(Access call);

  /** Returns whether this is a component whose class accepts a record in which nothing is set. */
  public abstract boolean acceptsEmptyRecord();

  /**
   * Returns whether a call maintains this part: it writes to the container, or stores a row with
   * another value in the component than the replaced row has.
   */
  public boolean isMaintainedIn(Access call) {
    return call.changes.stream().anyMatch(this::isMaintainedBy);
  }

  abstract boolean isMaintainedBy(Change change);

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

  /** Examines this part in the rows of a state, given those of each container by its name. */
  public Evidence evidenceIn(Schema<?> schema, Function<String, RowTree<byte[]>> rowsOf) {
    return strongest(
        schema.containers().stream()
            .flatMap(
                container ->
                    rowsOf.apply(container.name()).stream()
                        .map(row -> evidenceIn(container, Json.of(row.getValue())))));
  }

  private static Evidence strongest(Stream<Evidence> ofRows) {
    return ofRows.max(Evidence::compareTo).orElse(Evidence.NO_RECORD);
  }

  private Evidence evidenceIn(Container container, Json row) {
    List<Json> values = valuesIn(container, row);
    if (values.isEmpty()) {
      return isContainer() ? Evidence.NEVER_SET : Evidence.NO_RECORD;
    }
    if (values.stream().allMatch(Json.NONE::equals)) {
      return Evidence.NEVER_SET;
    }
    Json withoutValues = replace(container, row, value -> Json.NONE);
    return container.valueType().decodes(withoutValues) ? Evidence.OPTIONAL : Evidence.REQUIRED;
  }

  /** Returns the type of the component, or of the container's rows. */
  abstract ValueType type();

  /** Returns this part's value in each record of a row; that of a container is the row itself. */
  abstract List<Json> valuesIn(Container container, Json row);

  /** Returns a row with other values in this part, among which {@link Json#NONE} is unset. */
  abstract Json replace(Container container, Json row, UnaryOperator<Json> values);

  /** Returns changes without this part, in a form that can be compared. */
  abstract List<Change> without(List<Change> changes);
}
