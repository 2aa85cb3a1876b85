package io.vertxraft.app.impl.evolution;

import io.vertxraft.app.impl.evolution.StateProbe.Access;
import io.vertxraft.app.impl.evolution.StateProbe.Change;
import io.vertxraft.app.impl.types.ComponentFilter;
import io.vertxraft.app.impl.types.Container;
import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.RecordType;
import io.vertxraft.app.impl.types.TypePath;
import io.vertxraft.app.impl.types.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** One component of a stored class, in every record of that class in the rows. */
final class ComponentPart extends StatePart {
  private final RecordType owner;
  private final String name;

  ComponentPart(RecordType owner, String name, List<TypePath> places) {
    super(places);
    this.owner = owner;
    this.name = name;
  }

  @Override
  public boolean isContainer() {
    return false;
  }

  @Override
  public boolean isOnlyReadIn(Access call) {
    return false;
  }

  @Override
  public boolean acceptsEmptyRecord() {
    return owner.decodes(new Json("{}"));
  }

  @Override
  boolean isMaintainedBy(Change change) {
    boolean isRemoval = change.row().equals(Json.NONE);
    return !isRemoval
        && !setValuesIn(change.container(), change.row())
            .equals(setValuesIn(change.container(), change.replaced()));
  }

  private List<Json> setValuesIn(Container container, Json row) {
    return valuesIn(container, row).stream().filter(value -> !value.equals(Json.NONE)).toList();
  }

  @Override
  ValueType type() {
    return owner.typeOf(name);
  }

  @Override
  List<Json> valuesIn(Container container, Json row) {
    List<Json> values = new ArrayList<>();
    visitRecords(container, row, record -> values.add(valueOf(record)), false);
    return values;
  }

  @Override
  Json replace(Container container, Json row, UnaryOperator<Json> values) {
    return visitRecords(
        container, row, record -> record.put(name, values.apply(valueOf(record))), false);
  }

  @Override
  List<Change> without(List<Change> changes) {
    return changes.stream().map(this::without).toList();
  }

  private Change without(Change change) {
    Json rest = visitRecords(change.container(), change.row(), record -> record.remove(name), true);
    return new Change(change.container(), change.keys(), Json.NONE, rest);
  }

  private Json valueOf(Map<String, Json> record) {
    return record.getOrDefault(name, Json.NONE);
  }

  /**
   * Passes the components of each record of this class in a row to a visitor, which may change
   * them.
   *
   * @param sorts whether to sort the sets and maps of the result, so that it can be compared
   * @return the row with those changes, and without unset components
   */
  private Json visitRecords(
      Container container, Json row, Consumer<Map<String, Json>> visitor, boolean sorts) {
    if (!occursIn(container)) {
      return row;
    }
    ComponentFilter.Condition isSet =
        new ComponentFilter.Condition() {
          @Override
          public void enter(RecordType met, Map<String, Json> record) {
            if (met.type() == owner.type()) {
              visitor.accept(record);
            }
          }

          @Override
          public boolean test(RecordType met, String component, Map<String, Json> record) {
            return !record.get(component).equals(Json.NONE);
          }
        };
    return new ComponentFilter(isSet, sorts).apply(container.valueType(), row);
  }
}
