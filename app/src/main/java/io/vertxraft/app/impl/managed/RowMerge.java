package io.vertxraft.app.impl.managed;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.managed.CollectionTypes.ListType;
import io.vertxraft.app.impl.managed.CollectionTypes.MapType;
import io.vertxraft.app.impl.managed.CollectionTypes.OptionalType;
import io.vertxraft.app.impl.managed.CollectionTypes.SetType;
import io.vertxraft.app.impl.managed.CollectionTypes.Written;
import io.vertxraft.app.impl.managed.DroppedValues.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps unknown values through one call of a handler. A component is <em>unknown</em> if this
 * release or the write's caller lacks it, and behaves like a column that an SQL update omits.
 *
 * <ol>
 *   <li>A record that the handler has read keeps its unknown values, wherever it is stored.
 *   <li>A record that the handler has built gets those of the record that it replaces: at the same
 *       key, in the same component, or at the same key of a map, if the subtype is the same. In a
 *       list or set it replaces only an equal element.
 *   <li>In any other record they are unset.
 * </ol>
 */
final class RowMerge {
  private final CallerClasses caller;
  private final Origins origins = new Origins();
  private final ReplacedEntries replacedEntries;
  private final DroppedValues dropped;

  private final Set<Row> readRows = new HashSet<>();

  /** Whether the handler has read the row that is being stored. */
  private boolean isRowRead;

  /** Fails the call when it ends, because a handler might catch an exception. */
  private String conflict;

  RowMerge(CallerClasses caller) {
    this.caller = caller;
    this.replacedEntries = new ReplacedEntries(origins, caller);
    this.dropped = new DroppedValues(caller);
  }

  /** Decodes a row for the handler. */
  Object read(Rows rows, byte[] key, byte[] row) {
    Row place = new Row(rows, key);
    dropped.noteRow(place, row);
    readRows.add(place);
    return origins.decode(rows.container().valueType(), row);
  }

  /** Returns the bytes of a valid value; {@code current} is the row that it replaces, or null. */
  byte[] store(Rows rows, byte[] key, byte[] current, Object value) {
    Row place = new Row(rows, key);
    dropped.noteRow(place, current);
    isRowRead = readRows.contains(place);
    JsonText out = new JsonText();
    write(rows.container().valueType(), value, Json.of(current), out);
    return out.toBytes();
  }

  /**
   * Ends the call, and returns its {@link DroppedValues}.
   *
   * @throws IllegalStateException if it has kept a value that the caller may mean to unset
   */
  Set<String> end() {
    if (conflict != null) {
      throw new IllegalStateException(conflict);
    }
    return dropped.components();
  }

  private void write(ValueType declared, Object value, Json replaced, JsonText out) {
    if (declared.isAbsent(value) || !declared.hasRecords()) {
      declared.writeOrNull(value, out);
      return;
    }
    ValueType type = declared.writtenAs();
    Object content = declared instanceof OptionalType ? ((Optional<?>) value).get() : value;
    if (type instanceof SealedType sealed) {
      String name = sealed.nameOf(content);
      Json sameSubtype = replaced.properties().getOrDefault(name, Json.NONE);
      write(sealed.typeOf(name), content, sameSubtype, out.open("{").quote(name).append(":"));
      out.close("}");
      return;
    }
    Json source = origins.jsonOf(content, replaced);
    if (type instanceof RecordType record) {
      writeRecord(record, content, source.properties(), out);
    } else if (type instanceof ListType list) {
      writeList(list, new ArrayList<>((Collection<?>) content), source, out);
    } else if (type instanceof SetType set) {
      writeSorted(set.element(), elements(set, (Set<?>) content, source, out), source, out);
    } else if (type instanceof MapType map) {
      writeSorted(map.key(), pairs(map, (Map<?, ?>) content, source, out), source, out);
    }
  }

  private void writeRecord(RecordType type, Object record, Map<String, Json> source, JsonText out) {
    boolean isBuilt = !origins.isRead(record);
    if (isBuilt) {
      dropped.noteBuilt(type);
    }
    Set<String> names = new TreeSet<>(type.names());
    source.keySet().stream().filter(type::isUnknown).forEach(names::add);
    out.open("{");
    for (String name : names) {
      ValueType known = type.typeOf(name);
      Json stored = source.get(name);
      if (known == null) {
        if (isBuilt && !type.discarded().contains(name) && caller.mayUnset(type, name)) {
          conflict = mayUnset(type, name);
        }
        out.next().quote(name).append(":").append(stored.text());
        continue;
      }
      Object value = type.get(record, name);
      if (isBuilt && stored != null && caller.leavesUnset(type, record, name, isRowRead)) {
        out.next().quote(name).append(":").append(stored.text());
      } else if (!known.isAbsent(value)) {
        write(
            known, value, stored == null ? Json.NONE : stored, out.next().quote(name).append(":"));
      }
    }
    out.close("}");
  }

  private static String mayUnset(RecordType type, String component) {
    return format(
        "the caller may mean to unset the component %s of %s, which the leader's release lacks:"
            + " retry when the leader has the caller's release",
        component, type.type().getSimpleName());
  }

  private void writeList(ListType type, List<?> elements, Json source, JsonText out) {
    List<List<Json>> replaced = replacedEntries.match(type, elements, source);
    out.open("[");
    for (int i = 0; i < elements.size(); i++) {
      write(type.element(), elements.get(i), first(replaced.get(i)), out.next());
    }
    out.close("]");
  }

  /** Of the stored elements that differ only in unknown components, a handler sees the first. */
  private List<Written> elements(SetType type, Set<?> set, Json source, JsonText out) {
    List<?> elements = new ArrayList<>(set);
    List<List<Json>> replaced = replacedEntries.match(type, elements, source);
    List<Written> written = new ArrayList<>();
    for (int i = 0; i < elements.size(); i++) {
      Object element = elements.get(i);
      JsonText own = out.nested();
      write(type.element(), element, first(replaced.get(i)), own);
      List<Json> equal = equalEntries(type, element, replaced.get(i));
      Set<String> all = new LinkedHashSet<>(List.of(own.toString()));
      equal.stream().skip(1).forEach(hidden -> all.add(hidden.text()));
      written.add(new Written(element, String.join(",", all)));
    }
    return written;
  }

  /** Of the stored keys that differ only in unknown components, a handler sees the last value. */
  private List<Written> pairs(MapType type, Map<?, ?> map, Json source, JsonText out) {
    List<Map.Entry<?, ?>> pairs = new ArrayList<>(map.entrySet());
    List<Object> keys = new ArrayList<>();
    pairs.forEach(pair -> keys.add(pair.getKey()));
    List<List<Json>> replaced = replacedEntries.match(type, keys, source);
    List<Written> written = new ArrayList<>();
    for (int i = 0; i < pairs.size(); i++) {
      Object key = keys.get(i);
      List<Json> equal = equalEntries(type, key, replaced.get(i));
      Json seen = last(equal.isEmpty() ? replaced.get(i) : equal);
      JsonText own = out.nested();
      for (Json hidden : equal.subList(0, Math.max(0, equal.size() - 1))) {
        own.append(hidden.text()).append(",");
      }
      own.open("[");
      if (equal.size() > 1 && origins.isRead(key)) {
        own.append(seen.element(0).text());
      } else {
        write(type.key(), key, seen.element(0), own);
      }
      write(type.content(), pairs.get(i).getValue(), seen.element(1), own.append(","));
      own.close("]");
      written.add(new Written(key, own.toString()));
    }
    return written;
  }

  /** Returns the stored entries for which an element or key stands, by the first two rules. */
  private List<Json> equalEntries(ValueType collection, Object key, List<Json> replaced) {
    return origins.isRead(key) ? origins.entriesOf(key, collection) : replaced;
  }

  /** An unchanged set or map keeps its order, which may depend on unknown components. */
  private static void writeSorted(ValueType key, List<Written> entries, Json source, JsonText out) {
    JsonText sorted = new JsonText();
    CollectionTypes.writeSorted(entries, key, sorted);
    Json result = new Json(sorted.toString());
    boolean isUnchanged =
        result.text().length() == source.text().length()
            && !entries.isEmpty()
            && new HashSet<>(result.elements()).equals(new HashSet<>(source.elements()));
    out.append(isUnchanged ? source.text() : result.text());
  }

  private static Json first(List<Json> entries) {
    return entries.isEmpty() ? Json.NONE : entries.get(0);
  }

  private static Json last(List<Json> entries) {
    return entries.isEmpty() ? Json.NONE : entries.get(entries.size() - 1);
  }
}
