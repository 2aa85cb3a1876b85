package io.vertxraft.app.impl.managed;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertxraft.impl.state.ObservedState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;

/**
 * One member's rows, and the record through which handlers see them. Confined to the state
 * machine's context, except for {@link #sizes}.
 *
 * @param <S> the type of the state
 */
public final class ManagedState<S> {
  private final Schema<S> schema;
  private final S state;
  private final ReadBudget budget;

  /** By the position of the container. An array is never changed once it is here. */
  private volatile Table[] tables;

  /** The tables before the current write; null between writes. */
  private Table[] beforeWrite;

  /** Kept, because a handler might catch the exception. */
  private IllegalStateException unreadable;

  /** Null outside tests. */
  private MutationCheck mutations;

  /** The positions of the containers that the latest write has changed or tried to change. */
  private final BitSet written = new BitSet();

  /** Creates an empty state. */
  public ManagedState(Schema<S> schema) {
    this(
        schema,
        Collections.nCopies(schema.containers().size(), Table.EMPTY).toArray(Table[]::new),
        ReadBudget.UNLIMITED);
  }

  private ManagedState(Schema<S> schema, Table[] tables, ReadBudget budget) {
    this.schema = schema;
    this.tables = tables;
    this.budget = budget;
    Object[] views = new Object[tables.length];
    for (int i = 0; i < views.length; i++) {
      ManagedMap<Object, Object> map = new ManagedMap<>(new Rows(this, i));
      views[i] = schema.containers().get(i).keyType() == null ? new ManagedValue<>(map) : map;
    }
    this.state = schema.create(views);
  }

  /** Returns a copy in constant time, which may be handed to another thread. */
  public ManagedState<S> fork(ReadBudget limit) {
    return new ManagedState<>(schema, tables, limit);
  }

  /** Returns the application's record. */
  public S state() {
    return state;
  }

  /** Makes {@link #commit} fail if a handler has changed a value without storing it. */
  public void checkMutations() {
    mutations = new MutationCheck();
  }

  /** Allows changes until {@link #commit} or {@link #rollBack}. */
  public void begin() {
    beforeWrite = tables;
    unreadable = null;
    written.clear();
  }

  /**
   * Keeps the changes.
   *
   * @throws IllegalStateException if the write has met a row that this member cannot decode
   */
  public void commit() {
    end();
    if (mutations != null) {
      mutations.requireStored();
    }
  }

  /** Undoes the changes; throws like {@link #commit}. */
  public void rollBack() {
    tables = beforeWrite;
    end();
    if (mutations != null) {
      mutations.clear();
    }
  }

  private void end() {
    beforeWrite = null;
    if (unreadable != null) {
      throw unreadable;
    }
  }

  /** Returns a sum over all rows, to which an empty container adds nothing. */
  public long checksum() {
    long sum = 0;
    for (int i = 0; i < tables.length; i++) {
      sum +=
          tables[i].checksum() * (Table.hash(container(i).name().getBytes(UTF_8), new byte[0]) | 1);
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

  /** Returns the sizes of the containers; may be called on any thread. */
  public List<ObservedState.Container> sizes() {
    Table[] current = tables;
    List<ObservedState.Container> sizes = new ArrayList<>();
    for (int i = 0; i < current.length; i++) {
      sizes.add(
          new ObservedState.Container(
              container(i).name(), current[i].rows().size(), current[i].bytes()));
    }
    return sizes;
  }

  Schema<S> schema() {
    return schema;
  }

  Container container(int position) {
    return schema.containers().get(position);
  }

  Table table(int position) {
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
          format(
              "%s can be changed only by the handler of a write, which runs on every member",
              container(position).name()));
    }
    written.set(position);
  }

  boolean isWritten(int position) {
    return written.get(position);
  }

  ReadBudget budget() {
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
