package io.vertxraft.app.impl.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonArray;
import io.vertxraft.app.impl.types.KeyType;
import io.vertxraft.app.impl.types.RecordType;
import io.vertxraft.app.impl.types.ValueType;
import io.vertxraft.impl.bytes.Digests;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Identifies the entries that an index derives from rows. A member uses the stored entries of an
 * index only if their digest is that of its own definition, and otherwise builds them.
 */
public final class IndexDigests {
  /** Raise it with any change of the library that gives a row other terms. */
  private static final int TERMS_VERSION = 1;

  /** The case mappings of this JDK, whose Unicode version may differ from that of another. */
  private static final class CaseMappings {
    static final long HASH =
        IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
            .mapToLong(point -> Character.toLowerCase(Character.toUpperCase(point)))
            .reduce(0, (hash, folded) -> Digests.mix(hash + folded));
  }

  private IndexDigests() {}

  /** Returns the digest of an index, which does not depend on its name. */
  public static String of(IndexDefinition index) {
    List<Object> facts =
        List.of(
            TERMS_VERSION,
            index.columns().stream().map(column -> describe(column.reader())).toList(),
            index.isUnique(),
            index.ignoresCase() ? CaseMappings.HASH : 0,
            index.includesNulls(),
            index.textCharsMax(),
            index.columns().stream().map(column -> column.type().partCount()).toList());
    return Digests.sha256Hex(new JsonArray(facts).encode().getBytes(UTF_8));
  }

  private static Object describe(ColumnReader reader) {
    if (reader instanceof ColumnReader.Property property) {
      return List.of("property", property.name(), describe(property.inner()));
    } else if (reader instanceof ColumnReader.Elements elements) {
      return List.of("elements", describe(elements.inner()));
    } else if (reader instanceof ColumnReader.Subtypes subtypes) {
      Map<String, Object> known = new TreeMap<>();
      subtypes.known().forEach((name, inner) -> known.put(name, describe(inner)));
      return List.of("subtypes", known, describe(subtypes.unknown()));
    } else if (reader instanceof ColumnReader.Leaf leaf) {
      return describe(leaf.type(), leaf.stored());
    } else if (reader instanceof ColumnReader.KeyParts parts) {
      return List.of("key", parts.from(), parts.to());
    }
    return "nothing";
  }

  /** An enum's constants are indexed by their names, whichever the class has. */
  private static Object describe(KeyType type, ValueType stored) {
    if (type.names().isEmpty()) {
      String name = type.rawClass().isEnum() ? "enum" : type.rawClass().getName();
      return List.of(name, stored.kind(), String.valueOf(stored.absent()));
    }
    return type.names().stream()
        .map(
            name ->
                List.of(name, describe(type.component(name), ((RecordType) stored).typeOf(name))))
        .toList();
  }
}
