package io.vertxraft.app.impl.evolution;

import io.vertxraft.app.impl.evolution.StateProbe.Access;
import io.vertxraft.app.impl.evolution.StateProbe.Change;
import io.vertxraft.app.impl.types.CollectionTypes.MapType;
import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.RecordType;
import io.vertxraft.app.impl.types.SealedType;
import io.vertxraft.app.impl.types.ValueType;
import io.vertxraft.impl.rows.KeyBytes;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds the constants, subtypes and numbers in stored rows that another release cannot read. */
public final class UnreadableValues {
  private static final Map<String, Integer> BITS =
      Map.of("byte", 8, "short", 16, "int", 32, "integer", 32, "long", 64);

  private final Map<String, String> kinds;
  private final Set<String> found = new TreeSet<>();

  /** A type that contains itself has its parts only at its outermost path. */
  private final Map<ValueType, String> enclosing = new HashMap<>();

  private UnreadableValues(Map<String, String> kinds) {
    this.kinds = kinds;
  }

  /**
   * Returns the paths of such values in the rows that a call has stored.
   *
   * @param kinds those of the other release, by path
   */
  public static Set<String> in(Access call, Map<String, String> kinds) {
    UnreadableValues search = new UnreadableValues(kinds);
    call.changes.stream().filter(each -> !each.row().equals(Json.NONE)).forEach(search::visit);
    return search.found;
  }

  private void visit(Change put) {
    String path = "." + put.container().name();
    List<String> names = put.container().keyParts();
    List<Object> parts = KeyBytes.parts(HexFormat.of().parseHex(put.keys()));
    for (int i = 0; i < parts.size(); i++) {
      visitToken(
          path + "[key]" + (names.isEmpty() ? "" : "." + names.get(i)), parts.get(i).toString());
    }
    visit(put.container().valueType(), path + "[*]", put.row());
  }

  private void visit(ValueType declared, String path, Json value) {
    if (declared == null || value.equals(Json.NONE) || !kinds.containsKey(path)) {
      return;
    }
    String outer = enclosing.putIfAbsent(declared, path);
    visitParts(declared.writtenAs(), outer == null ? path : outer, value);
    enclosing.remove(declared, path);
  }

  private void visitParts(ValueType type, String path, Json value) {
    if (type instanceof RecordType record) {
      value
          .properties()
          .forEach((name, part) -> visit(record.typeOf(name), path + "." + name, part));
    } else if (type instanceof SealedType sealed) {
      value
          .properties()
          .forEach(
              (name, part) -> visit(sealed.typeOf(name), require(path + "(" + name + ")"), part));
    } else if (type instanceof MapType map) {
      for (Json pair : value.elements()) {
        visit(map.key(), path + "[key]", pair.element(0));
        visit(map.content(), path + "[*]", pair.element(1));
      }
    } else if (value.isArray()) {
      value.elements().forEach(element -> visit(type.parts().get("[*]"), path + "[*]", element));
    } else {
      visitToken(path, value.token());
    }
  }

  private void visitToken(String path, String token) {
    String kind = kinds.getOrDefault(path, "").toLowerCase(Locale.ROOT);
    if (kind.equals("enum")) {
      require(path + "=" + token);
    } else if (BITS.containsKey(kind)
        && token.matches("-?\\d+")
        && new BigInteger(token).bitLength() >= BITS.get(kind)) {
      found.add(path);
    }
  }

  private String require(String path) {
    if (!kinds.containsKey(path)) {
      found.add(path);
    }
    return path;
  }
}
