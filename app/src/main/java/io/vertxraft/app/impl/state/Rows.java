package io.vertxraft.app.impl.state;

import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.app.impl.types.Container;
import io.vertxraft.impl.process.OutOfMemory;
import java.util.Arrays;

/** The current rows of one container, with the step between their bytes and objects. */
public record Rows(ManagedState<?> state, int position) {
  public Container container() {
    return state.container(position);
  }

  public Table table() {
    state.budget().lookUp();
    state.note(position, ManagedState.Use.READ);
    if (state.probe() != null) {
      state.probe().read(container());
    }
    return state.table(position);
  }

  public RowTree<byte[]> tree() {
    return table().rows();
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // by the container's type
  <K> K decodeKey(byte[] key) {
    state.budget().decode(key);
    try {
      return (K) container().keyType().decode(key);
    } catch (RuntimeException e) {
      OutOfMemory.rethrowFrom(e);
      throw state.unreadable(position, e);
    }
  }

  /** Returns null for no bytes. */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // by the container's type
  public <V> V decodeValue(byte[] key, byte[] bytes) {
    if (bytes == null) {
      return null;
    }
    state.budget().decode(bytes);
    Object value;
    try {
      value =
          state.merge() == null
              ? container().valueType().decode(bytes)
              : state.merge().read(this, key, bytes);
    } catch (RuntimeException e) {
      OutOfMemory.rethrowFrom(e);
      throw state.unreadable(position, e);
    }
    if (state.mutations() != null) {
      state.mutations().add(this, key, bytes, value);
    }
    return (V) value;
  }

  /** Returns the row as it was merged, before a running deletion took its discarded values. */
  public byte[] put(byte[] key, Object value) {
    state.requireWritable(position);
    byte[] current = tree().get(key);
    state.note(position, ManagedState.Use.REPLACE);
    byte[] own = container().value(current == null ? key : null, value);
    byte[] merged = state.merge() == null ? own : state.merge().store(this, key, current, value);
    DiscardedValues deletion = state.runningDeletion();
    byte[] next = deletion == null ? merged : deletion.withoutDiscarded(container(), merged);
    if (state.probe() != null) {
      next = state.probe().put(container(), key, current, next);
    }
    if (!Arrays.equals(current, next)) {
      change(key, current, next);
    }
    if (state.mutations() != null) {
      state.mutations().add(this, key, next, value);
    }
    return merged;
  }

  private void change(byte[] key, byte[] current, byte[] next) {
    // A handler may catch the refusal of an index, so that must come first.
    Table changed = state.table(position).withChecked(key, current, next);
    if (state.recorder() != null) {
      state.recorder().put(container().name(), key, next);
    }
    state.replace(position, changed);
  }

  /** Returns the bytes that the key had, or null. */
  public byte[] remove(byte[] key) {
    state.requireWritable(position);
    byte[] current = tree().get(key);
    if (state.probe() != null) {
      state.probe().remove(container(), key, key);
    }
    if (current != null) {
      change(key, current, null);
    }
    return current;
  }

  /** Removes a {@linkplain RowTree#range range}. */
  void clear(byte[] low, byte[] high) {
    state.requireWritable(position);
    if (low == null && high == null) {
      state.note(position, ManagedState.Use.REPLACE);
    }
    if (state.probe() != null) {
      state.probe().remove(container(), low, high);
    }
    Table rest = state.table(position).without(low, high, state.heapBytesMax(position));
    if (state.recorder() != null) {
      state.recorder().clear(container().name(), low, high);
    }
    state.replace(position, rest);
  }
}
