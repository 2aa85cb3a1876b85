package io.vertxraft.app.impl.types;

import io.vertxraft.app.impl.types.CollectionTypes.ListType;
import io.vertxraft.app.impl.types.CollectionTypes.MapType;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes components from the records in a stored value. It runs no code of the application, and
 * leaves the content of unknown components and subtypes as it is.
 *
 * @param sorts whether sets and maps are sorted by their JSON, so that results can be compared
 */
public record ComponentFilter(Condition keeps, boolean sorts) {
  /** Decides on one of the stored components of a record, which its class may lack. */
  public interface Condition {
    boolean test(RecordType owner, String name, Map<String, Json> record);

    /** Is called for each record before its components are tested, and may change them. */
    default void enter(RecordType owner, Map<String, Json> record) {}
  }

  public Json apply(ValueType declared, Json value) {
    ValueType type = declared.writtenAs();
    if (value.equals(Json.NONE) || !type.hasRecords()) {
      return value;
    } else if (type instanceof RecordType record) {
      JsonText out = new JsonText().open("{");
      Map<String, Json> parts = value.properties();
      keeps.enter(record, parts);
      parts.forEach(
          (name, part) -> {
            if (keeps.test(record, name, parts)) {
              append(name, record.typeOf(name), part, out);
            }
          });
      return new Json(out + "}");
    } else if (type instanceof SealedType sealed) {
      JsonText out = new JsonText().open("{");
      value.properties().forEach((name, part) -> append(name, sealed.typeOf(name), part, out));
      return new Json(out + "}");
    }
    Stream<Json> entries = value.elements().stream().map(entry -> applyToEntry(type, entry));
    if (type instanceof ListType) {
      return array(entries);
    }
    return array(
        sorts ? entries.distinct().sorted((a, b) -> a.text().compareTo(b.text())) : entries);
  }

  /** Applies the filter to an element of a list or set, or to a pair of a map. */
  private Json applyToEntry(ValueType collection, Json entry) {
    if (collection instanceof MapType map) {
      List<Json> pair = entry.elements();
      return array(Stream.of(apply(map.key(), pair.get(0)), apply(map.content(), pair.get(1))));
    }
    return apply(collection.parts().get("[*]"), entry);
  }

  private void append(String name, ValueType known, Json part, JsonText out) {
    out.next().quote(name).append(":").append((known == null ? part : apply(known, part)).text());
  }

  private static Json array(Stream<Json> elements) {
    return new Json(elements.map(Json::text).collect(Collectors.joining(",", "[", "]")));
  }
}
