package io.vertxraft.app.impl.browse;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.index.IndexDefinition;
import io.vertxraft.app.impl.index.IndexTree;
import io.vertxraft.app.impl.rows.Bounds;
import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.service.TaskView;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.types.KeyType;
import io.vertxraft.impl.rows.KeyBytes;
import io.vertxraft.impl.rows.KeyForm;
import io.vertxraft.impl.rows.KeyRange;
import io.vertxraft.impl.rows.RowFilter;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.rows.RowJson;
import io.vertxraft.impl.state.ObservedState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Shows an operator the rows as they are stored. It runs no code of the application. Its methods
 * throw {@link IllegalArgumentException} for an invalid request.
 *
 * @param timers in the order of their ids
 */
public record RowBrowser(ManagedState<?> state, Collection<? extends Timer> timers) {
  private static final int LIMIT_DEFAULT = 100;
  private static final int LIMIT_MAX = 1_000;

  /** A page ends with the row that reaches this size. */
  private static final int PAGE_BYTES = 256 * 1024;

  /** A pending timer. */
  public interface Timer {
    /** Returns its key. */
    long id();

    /** Returns the encoded write. */
    byte[] payload();

    /** Returns its value in a snapshot. */
    byte[] toRow();
  }

  /** Returns a browser without rows, which knows the forms of a release's containers. */
  public static RowBrowser of(Schema<?> schema) {
    return new RowBrowser(new ManagedState<>(schema), List.of());
  }

  /**
   * Returns the containers, the indexes, the tasks and the timers, with their sizes and forms.
   *
   * @param taskTags those of the model, which are listed even without tasks
   */
  public JsonObject containers(Collection<String> taskTags) {
    JsonArray all = new JsonArray();
    for (ObservedState.Container each :
        TaskView.sizesOf(state, TaskView.of(state, 0).counts(taskTags))) {
      IndexTree index = index(each.name());
      if (index == null) {
        all.add(describe(each, keysOf(each.name()), each.name()));
      } else {
        IndexDefinition declared = index.definition();
        all.add(
            describe(each, termsOf(declared), declared.map())
                .put("of", declared.map())
                .put("by", declared.by())
                .put("unique", declared.isUnique()));
      }
    }
    long bytes = 0;
    for (Timer timer : timers) {
      state.budget().visit();
      bytes += timer.payload().length;
    }
    ObservedState.Container size =
        new ObservedState.Container(RowIndex.TIMERS, timers.size(), bytes);
    all.add(describe(size, KeyForm.TIMERS, RowIndex.TIMERS).put("timers", true));
    return JsonObject.of("containers", all);
  }

  private JsonObject describe(ObservedState.Container size, KeyForm keys, String rowsOf) {
    boolean isKnown = state.schema().positionOf(rowsOf) >= 0;
    return size.toJson()
        .put("key", keys.describe())
        .put("keyTemplate", keys.template())
        .put("valueTemplate", isKnown ? valuesOf(rowsOf).template() : null);
  }

  /** Returns the first rows of a container or index that pass a filter. */
  public JsonObject page(String name, RowFilter filter) {
    IndexTree index = index(name);
    if (index != null) {
      return pageOfIndex(index, filter);
    }
    KeyForm keys = keysOf(name);
    if (filter.onlyDuplicates()) {
      throw new IllegalArgumentException(
          format("%s is no index, so it has no duplicates: name one of its indexes", name));
    }
    KeyRange range = filter.range(keys, UnaryOperator.identity());
    if (name.equals(RowIndex.TIMERS)) {
      return page(
          keys, timersById(), range, filter, it -> Map.entry(it.getKey(), it.getValue().toRow()));
    }
    return page(keys, state.table(name).rows(), range, filter, entry -> entry);
  }

  private JsonObject pageOfIndex(IndexTree index, RowFilter filter) {
    IndexDefinition declared = index.definition();
    KeyRange range = filter.range(termsOf(declared), declared::normalize);
    RowTree<byte[]> rows = state.table(declared.map()).rows();
    Function<Map.Entry<byte[], Integer>, Map.Entry<byte[], byte[]>> rowOf =
        entry -> {
          byte[] key = Arrays.copyOfRange(entry.getKey(), entry.getValue(), entry.getKey().length);
          return Map.entry(key, rows.get(key));
        };
    KeyForm keys = keysOf(declared.map());
    if (!filter.onlyDuplicates()) {
      return page(keys, index.entries(), range, filter, rowOf);
    }
    DuplicateEntries found = new DuplicateEntries(filter, LIMIT_MAX + 1);
    for (Map.Entry<byte[], Integer> entry :
        index.entries().range(range.low(), range.high(), false)) {
      state.budget().visit();
      found.add(entry);
    }
    return page(keys, found.afterCursor(), range, filter, rowOf)
        .put("total", found.total())
        .put("offset", found.beforeCursor());
  }

  private RowTree<Timer> timersById() {
    List<Map.Entry<byte[], Timer>> entries = new ArrayList<>();
    for (Timer timer : timers) {
      state.budget().lookUp();
      entries.add(Map.entry(new KeyBytes().add(timer.id()).toArray(), timer));
    }
    return RowTree.ofSorted(entries);
  }

  /** Returns a page of a tree, whose entries a function maps to the keys and values of rows. */
  private <T> JsonObject page(
      KeyForm keys,
      RowTree<T> order,
      KeyRange range,
      RowFilter filter,
      Function<Map.Entry<byte[], T>, Map.Entry<byte[], byte[]>> rowOf) {
    int limit = filter.limit() == null ? LIMIT_DEFAULT : filter.limit();
    if (limit > LIMIT_MAX) {
      throw new IllegalArgumentException(
          format("limit is %d; expected at most %d", limit, LIMIT_MAX));
    }
    Bounds bounds = Bounds.ALL.from(range.low()).until(range.high());
    int total = bounds.of(order).size();

    byte[] cursor = filter.cursor();
    if (cursor != null) {
      bounds = filter.isReversed() ? bounds.until(cursor) : bounds.from(Bounds.after(cursor));
    }
    RowTree.Range<T> rest = (filter.isReversed() ? bounds.reversed() : bounds).of(order);
    JsonArray page = new JsonArray();
    int bytes = 0;
    for (Map.Entry<byte[], T> entry : rest) {
      cursor = entry.getKey();
      Map.Entry<byte[], byte[]> row = rowOf.apply(entry);
      state.budget().decode(row.getValue());
      page.add(row(keys, row.getKey(), row.getValue()));
      bytes += row.getKey().length + row.getValue().length;
      if (page.size() == limit || bytes >= PAGE_BYTES) {
        break;
      }
    }
    return JsonObject.of("container", keys.owner(), "total", total, "rows", page)
        .put("offset", total - rest.size())
        .put("next", page.size() < rest.size() ? HexFormat.of().formatHex(cursor) : null);
  }

  /** The key and the value are JSON in strings, because most parsers round large numbers. */
  static JsonObject row(KeyForm keys, byte[] key, byte[] value) {
    return JsonObject.of(
        "key",
        keys.print(key),
        "value",
        value == null ? null : RowJson.printable(new String(value, UTF_8)));
  }

  private IndexTree index(String name) {
    return state.indexes().stream()
        .filter(index -> index.definition().name().equals(name))
        .findAny()
        .orElse(null);
  }

  /** Returns the form of a container's values, which takes anything if it is not declared. */
  public Form valuesOf(String name) {
    int position = state.schema().positionOf(name);
    return position < 0 ? Form.UNKNOWN : Form.ofRow(state.container(position).valueType());
  }

  KeyForm keysOf(String name) {
    int position = state.schema().positionOf(name);
    if (position >= 0) {
      KeyType type = state.container(position).keyType();
      return new KeyForm(name, type == null ? List.of() : type.formParts(""));
    } else if (name.equals(RowIndex.TIMERS)) {
      return KeyForm.TIMERS;
    } else if (state.byName().containsKey(name) || RowIndex.WITH_TASKS.contains(name)) {
      return KeyForm.of(name, state.keyParts(name), state.types().saved());
    }
    List<String> names = new ArrayList<>();
    state.sizes().forEach(each -> names.add(each.name()));
    names.add(RowIndex.TIMERS);
    throw new IllegalArgumentException(
        format("there is no container or index of that name: use one of %s", names));
  }

  /** Returns the form of an index's values: that of a key with its columns as components. */
  private static KeyForm termsOf(IndexDefinition index) {
    List<KeyForm.Part> parts = new ArrayList<>();
    for (int i = 0; i < index.by().size(); i++) {
      for (KeyForm.Part part : index.columns().get(i).type().formParts(index.by().get(i))) {
        parts.add(index.allowsNull(i) ? part.orNull() : part);
      }
    }
    return new KeyForm(index.name(), parts.size() == 1 ? List.of(parts.get(0).named("")) : parts);
  }
}
