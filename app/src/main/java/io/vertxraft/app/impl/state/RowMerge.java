package io.vertxraft.app.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.state.DroppedValues.Row;
import io.vertxraft.app.impl.types.CallerClasses;
import io.vertxraft.app.impl.types.CollectionTypes.ListType;
import io.vertxraft.app.impl.types.CollectionTypes.MapType;
import io.vertxraft.app.impl.types.CollectionTypes.SetType;
import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.JsonText;
import io.vertxraft.app.impl.types.Origins;
import io.vertxraft.app.impl.types.RecordType;
import io.vertxraft.app.impl.types.ValueType;
import io.vertxraft.impl.state.Thrown;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
 *
 * <p>This class decides, and {@link MergeWriter} writes the result. In the examples, this release
 * has {@code User(city)}, and the row of {@code ada} also holds a {@code nick}.
 */
public final class RowMerge {
  /**
   * A component of a record that is being stored.
   *
   * @param stored its value in the record's source, or {@link Json#NONE}
   * @param isKept whether that value is stored instead of the record's own
   */
  record Component(String name, Json stored, boolean isKept) {}

  /**
   * An element of a set, or a pair of a map, that is being stored.
   *
   * @param replaced the stored entry that it replaces, or {@link Json#NONE}
   * @param hidden the stored entries that the handler cannot distinguish from it, and which stay
   * @param isKeyKept whether a pair keeps the stored key instead of its own
   */
  record Entry(Json replaced, List<Json> hidden, boolean isKeyKept) {}

  private final CallerClasses caller;
  private final Origins origins = new Origins();
  private final ReplacedEntries replacedEntries;
  private final DroppedValues dropped;

  private final Set<Row> readRows = new HashSet<>();

  /** Whether the handler has read the row that is being stored. */
  private boolean isRowRead;

  /** Fails the call when it ends, because a handler might catch an exception. */
  private String conflict;

  public RowMerge(CallerClasses caller) {
    this.caller = caller;
    this.replacedEntries = new ReplacedEntries(origins, caller);
    this.dropped = new DroppedValues(caller);
  }

  /** Decodes a row for the handler. */
  public Object read(Rows rows, byte[] key, byte[] row) {
    Row place = new Row(rows, key);
    dropped.noteRow(place, row);
    readRows.add(place);
    return origins.decode(rows.container().valueType(), row);
  }

  /** Returns the bytes of a valid value; {@code current} is the row that it replaces, or null. */
  public byte[] store(Rows rows, byte[] key, byte[] current, Object value) {
    Row place = new Row(rows, key);
    dropped.noteRow(place, current);
    isRowRead = readRows.contains(place);
    JsonText out = new JsonText();
    new MergeWriter(this).write(rows.container().valueType(), value, Json.of(current), out);
    return out.toBytes();
  }

  /**
   * Ends the call, and returns its {@link DroppedValues}.
   *
   * @throws IllegalStateException if it has kept a value that the caller may mean to unset
   */
  public Set<String> end() {
    if (conflict != null) {
      throw new Thrown.Aborted(conflict);
    }
    return dropped.components();
  }

  /**
   * Returns the JSON from which a value gets its unknown values: its own if the handler has read
   * it, and otherwise the one that it replaces.
   *
   * <pre>{@code
   * users.put("bob", users.get("ada")); // rule 1: bob has the nick
   * users.put("ada", new User("Rome")); // rule 2: ada keeps the nick
   * users.put("eve", new User("Rome")); // rule 3: eve has none
   * }</pre>
   */
  Json sourceOf(Object value, Json replaced) {
    return origins.jsonOf(value, replaced);
  }

  /**
   * Returns what a value of a sealed type replaces. An {@code Open} replaces a stored {@code Open},
   * but a {@code Closed} gets nothing from it.
   */
  Json replacedBySubtype(String subtype, Json replaced) {
    return replaced.properties().getOrDefault(subtype, Json.NONE);
  }

  /**
   * Returns the known and unknown components of a record, sorted by name. For {@code ada}, these
   * are the record's {@code city} and the kept {@code nick}.
   */
  List<Component> componentsOf(RecordType type, Object record, Json source) {
    boolean isBuilt = !origins.isRead(record);
    if (isBuilt) {
      dropped.noteBuilt(type);
    }
    Map<String, Json> stored = source.properties();
    Set<String> names = new TreeSet<>(type.names());
    stored.keySet().stream().filter(type::isUnknown).forEach(names::add);
    List<Component> components = new ArrayList<>(names.size());
    for (String name : names) {
      boolean isUnknownHere = type.typeOf(name) == null;
      boolean isUnknownToCaller =
          isBuilt && stored.containsKey(name) && caller.leavesUnset(type, record, name, isRowRead);
      if (isUnknownHere && isBuilt) {
        noteConflict(type, name);
      }
      components.add(
          new Component(
              name, stored.getOrDefault(name, Json.NONE), isUnknownHere || isUnknownToCaller));
    }
    return components;
  }

  /** Rule 2 must not keep the {@code nick} for a caller that has sent {@code "nick":null}. */
  private void noteConflict(RecordType type, String component) {
    if (!type.discarded().contains(component) && caller.mayUnset(type, component)) {
      conflict = mayUnset(type, component);
    }
  }

  private static String mayUnset(RecordType type, String component) {
    return format(
        "the caller may mean to unset the component %s of %s, which the leader's release lacks:"
            + " retry when the leader has the caller's release",
        component, type.type().getSimpleName());
  }

  /**
   * Returns what each element of a list replaces. If the stored list has a user in Oslo, {@code new
   * User("Oslo")} gets that user's nick at any position, and {@code new User("Rome")} gets none.
   */
  List<Json> replacedInList(ListType type, List<?> elements, Json source) {
    return replacedEntries.match(type, elements, source).stream().map(RowMerge::first).toList();
  }

  /**
   * Returns the entry of each element of a set. Of two stored users in Oslo with different nicks,
   * the handler sees the first, and both stay while it keeps that one.
   */
  List<Entry> entriesOfSet(SetType type, List<?> elements, Json source) {
    List<List<Json>> replaced = replacedEntries.match(type, elements, source);
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < elements.size(); i++) {
      List<Json> equal = equalEntries(type, elements.get(i), replaced.get(i));
      entries.add(new Entry(first(replaced.get(i)), equal.stream().skip(1).toList(), false));
    }
    return entries;
  }

  /**
   * Returns the entry of each key of a map. If two stored keys are users in Oslo with different
   * nicks, the handler sees the value of the last, and both pairs stay while it keeps the key.
   */
  List<Entry> entriesOfMap(MapType type, List<?> keys, Json source) {
    List<List<Json>> replaced = replacedEntries.match(type, keys, source);
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      List<Json> equal = equalEntries(type, keys.get(i), replaced.get(i));
      Json seen = last(equal.isEmpty() ? replaced.get(i) : equal);
      List<Json> hidden = equal.subList(0, Math.max(0, equal.size() - 1));
      entries.add(new Entry(seen, hidden, !hidden.isEmpty() && origins.isRead(keys.get(i))));
    }
    return entries;
  }

  /** Returns the stored entries for which an element or key stands, by the first two rules. */
  private List<Json> equalEntries(ValueType collection, Object key, List<Json> replaced) {
    return origins.isRead(key) ? origins.entriesOf(key, collection) : replaced;
  }

  private static Json first(List<Json> entries) {
    return entries.isEmpty() ? Json.NONE : entries.get(0);
  }

  private static Json last(List<Json> entries) {
    return entries.isEmpty() ? Json.NONE : entries.get(entries.size() - 1);
  }
}
