package io.vertxraft.app.impl.state;

import io.vertxraft.app.impl.state.RowMerge.Component;
import io.vertxraft.app.impl.state.RowMerge.Entry;
import io.vertxraft.app.impl.types.CollectionTypes;
import io.vertxraft.app.impl.types.CollectionTypes.ListType;
import io.vertxraft.app.impl.types.CollectionTypes.MapType;
import io.vertxraft.app.impl.types.CollectionTypes.OptionalType;
import io.vertxraft.app.impl.types.CollectionTypes.SetType;
import io.vertxraft.app.impl.types.CollectionTypes.Written;
import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.JsonText;
import io.vertxraft.app.impl.types.RecordType;
import io.vertxraft.app.impl.types.SealedType;
import io.vertxraft.app.impl.types.ValueType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Writes the JSON of a row, with the stored values that a {@link RowMerge} decides to keep. */
final class MergeWriter {
  private final RowMerge merge;

  MergeWriter(RowMerge merge) {
    this.merge = merge;
  }

  void write(ValueType declared, Object value, Json replaced, JsonText out) {
    if (declared.isAbsent(value) || !declared.hasRecords()) {
      declared.writeOrNull(value, out);
      return;
    }
    ValueType type = declared.writtenAs();
    Object content = declared instanceof OptionalType ? ((Optional<?>) value).get() : value;
    if (type instanceof SealedType sealed) {
      String name = sealed.nameOf(content);
      out.open("{").quote(name).append(":");
      write(sealed.typeOf(name), content, merge.replacedBySubtype(name, replaced), out);
      out.close("}");
      return;
    }
    Json source = merge.sourceOf(content, replaced);
    if (type instanceof RecordType record) {
      writeRecord(record, content, source, out);
    } else if (type instanceof ListType list) {
      writeList(list, new ArrayList<>((Collection<?>) content), source, out);
    } else if (type instanceof SetType set) {
      writeSet(set, new ArrayList<>((Set<?>) content), source, out);
    } else if (type instanceof MapType map) {
      writeMap(map, new ArrayList<>(((Map<?, ?>) content).entrySet()), source, out);
    }
  }

  private void writeRecord(RecordType type, Object record, Json source, JsonText out) {
    out.open("{");
    for (Component each : merge.componentsOf(type, record, source)) {
      if (each.isKept()) {
        out.next().quote(each.name()).append(":").append(each.stored().text());
        continue;
      }
      ValueType known = type.typeOf(each.name());
      Object value = type.get(record, each.name());
      if (!known.isAbsent(value)) {
        write(known, value, each.stored(), out.next().quote(each.name()).append(":"));
      }
    }
    out.close("}");
  }

  private void writeList(ListType type, List<?> elements, Json source, JsonText out) {
    List<Json> replaced = merge.replacedInList(type, elements, source);
    out.open("[");
    for (int i = 0; i < elements.size(); i++) {
      write(type.element(), elements.get(i), replaced.get(i), out.next());
    }
    out.close("]");
  }

  private void writeSet(SetType type, List<?> elements, Json source, JsonText out) {
    List<Entry> entries = merge.entriesOfSet(type, elements, source);
    List<Written> written = new ArrayList<>();
    for (int i = 0; i < elements.size(); i++) {
      JsonText own = out.nested();
      write(type.element(), elements.get(i), entries.get(i).replaced(), own);
      Set<String> all = new LinkedHashSet<>(List.of(own.toString()));
      entries.get(i).hidden().forEach(hidden -> all.add(hidden.text()));
      written.add(new Written(elements.get(i), String.join(",", all)));
    }
    writeSorted(type.element(), written, source, out);
  }

  private void writeMap(MapType type, List<Map.Entry<?, ?>> pairs, Json source, JsonText out) {
    List<?> keys = pairs.stream().map(Map.Entry::getKey).toList();
    List<Entry> entries = merge.entriesOfMap(type, keys, source);
    List<Written> written = new ArrayList<>();
    for (int i = 0; i < pairs.size(); i++) {
      Entry entry = entries.get(i);
      JsonText own = out.nested();
      entry.hidden().forEach(hidden -> own.append(hidden.text()).append(","));
      own.open("[");
      if (entry.isKeyKept()) {
        own.append(entry.replaced().element(0).text());
      } else {
        write(type.key(), keys.get(i), entry.replaced().element(0), own);
      }
      write(type.content(), pairs.get(i).getValue(), entry.replaced().element(1), own.append(","));
      own.close("]");
      written.add(new Written(keys.get(i), own.toString()));
    }
    writeSorted(type.key(), written, source, out);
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
}
