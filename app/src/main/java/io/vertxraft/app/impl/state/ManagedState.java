package io.vertxraft.app.impl.state;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.evolution.RecordedExpiries;
import io.vertxraft.app.impl.evolution.StateProbe;
import io.vertxraft.app.impl.evolution.StoredTypes;
import io.vertxraft.app.impl.index.IndexBuild;
import io.vertxraft.app.impl.index.IndexDefinition;
import io.vertxraft.app.impl.index.IndexTree;
import io.vertxraft.app.impl.index.TableIndexes;
import io.vertxraft.app.impl.rows.FileHold;
import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.types.CallerClasses;
import io.vertxraft.app.impl.types.Container;
import io.vertxraft.impl.layers.Rewrite;
import io.vertxraft.impl.rows.RetainedRows;
import io.vertxraft.impl.state.ObservedState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.pcollections.TreePMap;

/**
 * One member's rows, and the record through which handlers see them. Confined to the state
 * machine's context, except for {@link #sizes}.
 *
 * @param <S> the type of the state
 */
public final class ManagedState<S> implements RowChanges {
  /** What a conversion does with a container. */
  enum Use {
    READ,
    /** A row is stored, or all rows are cleared. */
    REPLACE
  }

  /** All rows at one time. */
  public static final class Version {
    private final Table[] tables;
    private final TreePMap<String, Table> unknown;

    private Version(Table[] tables, TreePMap<String, Table> unknown) {
      this.tables = tables;
      this.unknown = unknown;
    }
  }

  private final Schema<S> schema;
  private final S state;
  private final ReadBudget budget;

  /** By the position of the container. An array is never changed once it is here. */
  private volatile Table[] tables;

  /** The containers of other releases that have rows. Only a transactional state has any. */
  private volatile TreePMap<String, Table> unknown = TreePMap.empty();

  /** Null unless the state is transactional. */
  private volatile StoredTypes types;

  /** The latest deletion that was requested from this fork, or null. */
  private volatile DiscardedValues deletion;

  /** Whether this fork has been asked to record the expiries of its classes. */
  private volatile boolean isExpiryConfirmed;

  /** Receives the changes of the current write, or is null. */
  private RowChanges recorder;

  /** Null unless the current write may meet unknown components. */
  private RowMerge merge;

  /** The rows before the current write; null between writes. */
  private Version beforeWrite;

  /** Kept, because a handler might catch the exception. */
  private IllegalStateException unreadable;

  /** Null until it is used, which happens only for the applied rows. */
  private RowReaders readers;

  /** Null outside tests. */
  private MutationCheck mutations;

  /** Null unless a release is being recorded. */
  private StateProbe probe;

  /** How each container has been used since this object was created. A conversion asks. */
  private final Use[] uses;

  private boolean lacksIndexes;
  private long removalBytesMax = Long.MAX_VALUE / 2;

  /** Creates an empty state. */
  public ManagedState(Schema<S> schema) {
    this(schema, emptyTables(schema), ReadBudget.UNLIMITED);
    this.types = schema.isEvolving() ? new StoredTypes(schema, Map.of()) : null;
  }

  private ManagedState(Schema<S> schema, Table[] tables, ReadBudget budget) {
    this.schema = schema;
    this.tables = tables;
    this.budget = budget;
    this.uses = new Use[tables.length];
    this.state = StateRecord.create(this);
  }

  private static Table[] emptyTables(Schema<?> schema) {
    return schema.containers().stream()
        .map(container -> new Table(Table.EMPTY.rows(), 0, 0, schema.indexes().emptyOf(container)))
        .toArray(Table[]::new);
  }

  /** Returns a copy in constant time, which may be handed to another thread. */
  public ManagedState<S> fork(ReadBudget limit) {
    ManagedState<S> copy = new ManagedState<>(schema, tables, limit);
    copy.unknown = unknown;
    copy.types = types;
    copy.mutations = mutations == null ? null : new MutationCheck();
    copy.probe = probe;
    return copy;
  }

  /** Returns the snapshots and long queries of these rows. */
  public RowReaders readers() {
    if (readers == null) {
      limitReaders(RetainedRows.bytesMaxOfMember());
    }
    return readers;
  }

  /** Sets how many bytes of replaced rows the {@link #readers} may keep; call before the first. */
  public void limitReaders(long retainedBytesMax) {
    readers = new RowReaders(this, retainedBytesMax);
  }

  /** Frees the rows of a fork, which another thread may still be reading. */
  void dropRows() {
    tables = emptyTables(schema);
    unknown = TreePMap.empty();
  }

  /** Returns the current rows, in constant time. */
  public Version version() {
    return new Version(tables, unknown);
  }

  /** Returns whether the rows are the same objects as those of a version of a fork. */
  @SuppressWarnings({"ReferenceEquality", "ArrayEquals"})
  public boolean isAt(Version version) {
    return tables == version.tables && unknown == version.unknown;
  }

  /** Shares the rows of a fork. */
  public void adopt(Version version) {
    tables = version.tables;
    unknown = version.unknown;
  }

  /**
   * Shares all rows and types of the managed model that this transactional one succeeds, and builds
   * the indexes.
   */
  public void inherit(ManagedState<?> earlier) {
    earlier.byName().forEach(this::load);
    types = StoredTypes.inherited(schema, earlier.schema);
  }

  /** Removes the indexes, so that no change maintains them until {@link #adoptIndexed}. */
  public void dropIndexes() {
    lacksIndexes |= !indexes().isEmpty();
    tables =
        Arrays.stream(tables)
            .map(table -> table.indexedLike(TableIndexes.NONE, IndexBuild.onHeap()))
            .toArray(Table[]::new);
  }

  /** Returns whether declared indexes have been dropped. No handler may run then. */
  public boolean lacksIndexes() {
    return lacksIndexes;
  }

  /** Returns the rows with all their indexes; on any thread, while the rows do not change. */
  public Version indexed(IndexBuild build) {
    Table[] built = emptyTables(schema);
    Arrays.setAll(built, i -> tables[i].indexedLike(built[i].indexes(), build));
    return new Version(built, unknown);
  }

  /** Adopts the result of {@link #indexed}. */
  public void adoptIndexed(Version indexed) {
    adopt(indexed);
    lacksIndexes = false;
  }

  /** Returns the types of a transactional state, otherwise null; may be called on any thread. */
  public StoredTypes types() {
    return types;
  }

  /** Adds to the {@link #types}. */
  public void declare(Map<String, String> kinds) {
    types = types.with(kinds);
  }

  /** Notes that the leader has declared all its types, which replace the inherited ones. */
  public void endDeclaration() {
    if (!types.areDeclared()) {
      types = types.onlyDeclared();
    }
  }

  /**
   * Begins to delete the discarded values, unless that has begun or ended for this request.
   *
   * @param digest that of the discards which the caller means
   * @return the {@linkplain DiscardedValues#report progress}
   */
  public JsonObject deleteDiscarded(String digest, long request) {
    if (!schema.digestOfDiscards().equals(digest)) {
      throw new IllegalArgumentException("its release has other discards");
    } else if (deletion == null || !deletion.answers(request)) {
      deletion = new DiscardedValues(this);
    }
    return deletion.report(request);
  }

  /** Returns the running deletion, or null; on any thread. */
  public DiscardedValues runningDeletion() {
    DiscardedValues latest = deletion;
    return latest != null && latest.isRunning() ? latest : null;
  }

  /**
   * Has the expiries of the classes recorded before the next call.
   *
   * @param digest that of the expiries which the caller means
   * @return whether they are recorded already
   */
  public boolean confirmExpiry(String digest) {
    if (!RecordedExpiries.digestOf(schema).equals(digest)) {
      throw new IllegalArgumentException("its release has other expiries");
    }
    isExpiryConfirmed = true;
    return types.expiries().unconfirmed().isEmpty();
  }

  /** Returns whether {@link #confirmExpiry} has been called on this fork. */
  public boolean isExpiryConfirmed() {
    return isExpiryConfirmed;
  }

  /** See {@link StoredTypes#misfit}. */
  public String misfit() {
    return types.misfit(container -> !table(container).rows().isEmpty());
  }

  @Override
  public void put(String container, byte[] key, byte[] value) {
    Table table = table(container);
    replace(container, table.with(key, table.rows().get(key), value));
  }

  @Override
  public void clear(String container, byte[] low, byte[] high) {
    replace(container, table(container).without(low, high, Long.MAX_VALUE));
  }

  @Override
  public void freeze(String container, Rewrite rewrite) {
    replace(container, table(container).frozen(rewrite));
  }

  /** Keeps the files of the current rows and indexes. */
  public FileHold holdFiles() {
    return Table.holdFiles(byName().values());
  }

  /** Limits the heap that the removals of one write may take in a container with files. */
  public void limitRemovals(long bytesMax) {
    removalBytesMax = bytesMax;
  }

  /** Returns the heap that a container may take after the removals of the current write. */
  long heapBytesMax(int position) {
    return beforeWrite.tables[position].heapBytes() + removalBytesMax;
  }

  /** Returns the application's record. */
  public S state() {
    return state;
  }

  /** Makes {@link #commit} fail if a handler has changed a value without storing it. */
  public void checkMutations() {
    mutations = new MutationCheck();
  }

  /** Lets a probe observe the calls on these rows and on later forks. */
  public void probe(StateProbe observer) {
    probe = observer;
  }

  /** Returns the probe, or null. */
  public StateProbe probe() {
    return probe;
  }

  /** Allows changes until {@link #commit} or {@link #rollBack}. */
  public void begin() {
    begin(null);
  }

  /** Like {@link #begin()}, and passes each change to a recorder before it is made. */
  public void begin(RowChanges changes) {
    recorder = changes;
    merge = types != null && types.hasUnknown() ? new RowMerge(new CallerClasses()) : null;
    beforeWrite = version();
    unreadable = null;
  }

  /** Sets the caller of the current write, before its handler runs. */
  public void mergeFor(CallerClasses caller) {
    if (merge != null || caller.lacksAny()) {
      merge = new RowMerge(caller);
    }
  }

  /**
   * Keeps the changes. If this throws, they can still be undone.
   *
   * @return the components of which the write may have lost an unknown value
   * @throws IllegalStateException if the write has met a row that this member cannot decode, or has
   *     kept an unknown value that its caller may mean to unset
   */
  public Set<String> commit() {
    if (unreadable == null && mutations != null) {
      mutations.requireStored();
    }
    requireReadable();
    Set<String> dropped = merge == null ? Set.of() : merge.end();
    end();
    return dropped;
  }

  /** Undoes the changes. */
  public void rollBack() {
    adopt(beforeWrite);
    end();
    if (mutations != null) {
      mutations.clear();
    }
  }

  private void end() {
    beforeWrite = null;
    recorder = null;
    merge = null;
  }

  /** Throws like {@link #commit} if the latest write has met such a row. */
  public void requireReadable() {
    if (unreadable != null) {
      throw unreadable;
    }
  }

  /** Decodes the rows, and returns the first failure of each container by its name. */
  public Map<String, String> undecodable() {
    Map<String, String> failures = new LinkedHashMap<>();
    for (int i = 0; i < tables.length; i++) {
      try {
        ManagedMap<Object, Object> rows = new ManagedMap<>(new Rows(this, i));
        (container(i).keyType() == null ? rows.values() : rows.entries()).forEach(row -> {});
      } catch (IllegalStateException e) {
        failures.put(container(i).name(), e.getMessage());
      }
    }
    return failures;
  }

  /** Returns a sum over all rows, to which an empty container adds nothing. */
  public long checksum() {
    long sum = 0;
    for (Map.Entry<String, Table> each : byName().entrySet()) {
      sum +=
          each.getValue().checksum() * (Table.hash(each.getKey().getBytes(UTF_8), new byte[0]) | 1);
    }
    return sum;
  }

  /** Names a container whose rows differ from those of another state of the schema, or null. */
  public String differenceFrom(ManagedState<?> other) {
    for (int i = 0; i < tables.length; i++) {
      if (tables[i].checksum() != other.tables[i].checksum()) {
        return container(i).name();
      }
    }
    return null;
  }

  /** Returns the sizes of the containers, and then the indexes; may be called on any thread. */
  public List<ObservedState.Container> sizes() {
    List<ObservedState.Container> sizes = new ArrayList<>();
    byName()
        .forEach(
            (name, table) ->
                sizes.add(new ObservedState.Container(name, table.rows().size(), table.bytes())));
    for (IndexTree index : indexes()) {
      IndexDefinition of = index.definition();
      sizes.add(
          new ObservedState.Container(of.name(), index.entries().size(), index.bytes(), of.map()));
    }
    return sizes;
  }

  /** Returns the approximate memory of all rows and indexes. */
  public long heapBytes() {
    return sum(Table::heapBytes);
  }

  /** See {@link Table#totalBytes}. */
  public long totalBytes() {
    return sum(Table::totalBytes);
  }

  /** Returns a sum over all containers; may be called on any thread. */
  public long sum(ToLongFunction<Table> part) {
    long sum = 0;
    for (Table table : tables) {
      sum += part.applyAsLong(table);
    }
    for (Table table : unknown.values()) {
      sum += part.applyAsLong(table);
    }
    return sum;
  }

  public List<IndexTree> indexes() {
    return Arrays.stream(tables).flatMap(table -> table.indexes().trees().stream()).toList();
  }

  /** Returns the text of the alarm {@code INDEX_DUPLICATES}, or null; on any thread. */
  public String duplicates() {
    String counts =
        indexes().stream()
            .filter(index -> index.duplicates() > 0)
            .map(index -> format("%s has %d", index.definition().name(), index.duplicates()))
            .collect(Collectors.joining(", "));
    return counts.isEmpty()
        ? null
        : format(
            "a release without a unique index has stored duplicates: %s; find fails for their"
                + " values until you change or remove the rows, which 'raftctl rows get INDEX"
                + " --duplicates' lists",
            counts);
  }

  /** Returns the containers of the schema in their order, and then the unknown ones. */
  public Map<String, Table> byName() {
    Table[] current = tables;
    Map<String, Table> all = new LinkedHashMap<>();
    for (int i = 0; i < current.length; i++) {
      all.put(container(i).name(), current[i]);
    }
    all.putAll(unknown);
    return all;
  }

  /** Returns the names of the parts of a container's keys, also of one that the classes lack. */
  public List<String> keyParts(String name) {
    int position = schema.positionOf(name);
    return position < 0 ? types.keyParts(name) : container(position).keyParts();
  }

  public Table table(String name) {
    int position = schema.positionOf(name);
    return position >= 0 ? tables[position] : unknown.getOrDefault(name, Table.EMPTY);
  }

  /** Sets all rows of a container, and builds its indexes unless they are dropped. */
  void load(String name, Table rows) {
    replace(name, rows.indexedLike(table(name).indexes(), IndexBuild.onHeap()));
  }

  void replace(String name, Table table) {
    int position = schema.positionOf(name);
    if (position >= 0) {
      replace(position, table);
    } else {
      unknown = table.rows().isEmpty() ? unknown.minus(name) : unknown.plus(name, table);
    }
  }

  RowChanges recorder() {
    return recorder;
  }

  public RowMerge merge() {
    return merge;
  }

  public Schema<S> schema() {
    return schema;
  }

  public Container container(int position) {
    return schema.containers().get(position);
  }

  public Table table(int position) {
    return tables[position];
  }

  void replace(int position, Table table) {
    Table[] next = tables.clone();
    next[position] = table;
    tables = next;
  }

  void requireWritable(int position) {
    if (beforeWrite == null) {
      throw new IllegalStateException(
          format("%s can be changed only by the handler of a write", container(position).name()));
    }
  }

  /** Notes a use of a container. */
  void note(int position, Use use) {
    uses[position] = uses[position] == Use.REPLACE ? Use.REPLACE : use;
  }

  /** Returns the strongest use of a container, or null. */
  Use use(int position) {
    return uses[position];
  }

  public ReadBudget budget() {
    return budget;
  }

  /** Returns the check of the current write, or null. */
  MutationCheck mutations() {
    return beforeWrite == null ? null : mutations;
  }

  IllegalStateException unreadable(int position, RuntimeException cause) {
    unreadable =
        new IllegalStateException(
            format(
                "a row of %s cannot be read: %s; restore the classes and codecs that have stored it",
                container(position).name(), Container.reason(cause)),
            cause);
    return unreadable;
  }
}
