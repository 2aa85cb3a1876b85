package io.vertxraft.app.impl.browse;

import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.types.CollectionTypes.MapType;
import io.vertxraft.app.impl.types.CollectionTypes.OptionalNumberType;
import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.JsonTreeType;
import io.vertxraft.app.impl.types.RecordType;
import io.vertxraft.app.impl.types.Scalar;
import io.vertxraft.app.impl.types.SealedType;
import io.vertxraft.app.impl.types.ValueType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Derives the shapes of the values in a row. */
final class RowShapes {
  /** Has a record or a sealed type before its parts, which may refer to it. */
  private final Map<ValueType, Shape> known = new HashMap<>();

  Shape of(ValueType declared) {
    ValueType type = declared.writtenAs();
    if (known.containsKey(type)) {
      return known.get(type);
    } else if (type instanceof Scalar scalar) {
      return ofScalar(scalar);
    } else if (type instanceof OptionalNumberType optional) {
      return of(optional.content());
    } else if (type instanceof JsonTreeType tree) {
      return new Shape.Opaque(new Json(tree.type() == JsonObject.class ? "{}" : "[]"));
    } else if (type instanceof MapType map) {
      return new Shape.Sequence(new Shape.Pair(of(map.key()), of(map.content())));
    } else if (type instanceof RecordType record) {
      Shape.Struct struct = new Shape.Struct();
      known.put(type, struct);
      for (String name : new TreeSet<>(record.names())) {
        struct.components.put(name, of(record.typeOf(name)));
      }
      return struct;
    } else if (type instanceof SealedType sealed) {
      Shape.Choice choice = new Shape.Choice(null);
      known.put(type, choice);
      sealed.subtypes().forEach((name, subtype) -> choice.subtypes.put(name, of(subtype)));
      return choice;
    }
    return new Shape.Sequence(of(type.parts().get("[*]")));
  }

  private static Shape ofScalar(Scalar type) {
    if (type.kind().equals(Scalar.CODEC)) {
      // Only the leader runs the application's codec.
      return new Shape.Opaque(Json.string(""));
    }
    return type.constants().isEmpty() ? Tokens.of(type) : Tokens.oneOf(type.constants(), List.of());
  }
}
