package io.vertxraft.app.impl.evolution;

import io.vertxraft.app.impl.evolution.StateProbe.Access;
import io.vertxraft.app.impl.evolution.StateProbe.Change;
import io.vertxraft.app.impl.types.Container;
import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.TypePath;
import io.vertxraft.app.impl.types.ValueType;
import java.util.List;
import java.util.function.UnaryOperator;

/** A whole container, whose values are its rows. */
final class ContainerPart extends StatePart {
  private final Container own;

  ContainerPart(Container own, List<TypePath> places) {
    super(places);
    this.own = own;
  }

  @Override
  public boolean isContainer() {
    return true;
  }

  @Override
  public boolean isOnlyReadIn(Access call) {
    return call.onlyReads(own.name());
  }

  @Override
  public boolean acceptsEmptyRecord() {
    return false;
  }

  @Override
  boolean isMaintainedBy(Change change) {
    return occursIn(change.container());
  }

  @Override
  ValueType type() {
    return own.valueType();
  }

  @Override
  List<Json> valuesIn(Container container, Json row) {
    return occursIn(container) ? List.of(row) : List.of();
  }

  @Override
  Json replace(Container container, Json row, UnaryOperator<Json> values) {
    return occursIn(container) ? values.apply(row) : row;
  }

  @Override
  List<Change> without(List<Change> changes) {
    return changes.stream().filter(change -> !isMaintainedBy(change)).toList();
  }
}
