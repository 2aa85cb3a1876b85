package io.vertxraft.app.impl.state;

import io.vertxraft.app.impl.index.DeclaredIndexes.Placed;
import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.types.Components;

/** The application's record, whose components are views of a {@link ManagedState}. */
public final class StateRecord {
  private StateRecord() {}

  /** Creates the record of a state, of which it reads only the schema. */
  static <S> S create(ManagedState<S> state) {
    Schema<S> schema = state.schema();
    Components components = schema.components();
    Object[] views = new Object[components.size()];
    for (int i = 0; i < views.length; i++) {
      String name = components.name(i);
      int position = schema.positionOf(name);
      if (position < 0) {
        Placed index = schema.indexes().named(name);
        Rows rows = new Rows(state, schema.positionOf(index.definition().map()));
        views[i] = new ManagedIndex<>(rows, index.definition(), index.position());
      } else {
        ManagedMap<Object, Object> map = new ManagedMap<>(new Rows(state, position));
        views[i] = state.container(position).keyType() == null ? new ManagedValue<>(map) : map;
      }
    }
    return schema.type().cast(components.create(views));
  }

  /** Returns the rows of a record that {@link ManagedState#state} has returned. */
  public static <S> ManagedState<?> rowsOf(Schema<S> schema, S state) {
    Components components = schema.components();
    for (int i = 0; i < components.size(); i++) {
      Object view = components.get(state, i);
      if ((view instanceof ManagedValue<?> value ? value.map : view)
          instanceof ManagedRange<?, ?> range) {
        return range.rows.state();
      }
    }
    return new ManagedState<>(schema);
  }
}
