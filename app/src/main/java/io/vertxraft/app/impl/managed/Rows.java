package io.vertxraft.app.impl.managed;

import java.util.Arrays;
import org.pcollections.TreePMap;

/** The current rows of one container, with the step between their bytes and objects. */
record Rows(ManagedState<?> state, int position) {
  Container container() {
    return state.container(position);
  }

  TreePMap<byte[], byte[]> tree() {
    state.budget().lookUp();
    return state.table(position).rows();
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // by the container's type
  <K> K decodeKey(byte[] key) {
    state.budget().decode(key);
    try {
      return (K) container().keyType().decode(key);
    } catch (RuntimeException e) {
      throw state.unreadable(position, e);
    }
  }

  /** Returns null for no bytes. */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // by the container's type
  <V> V decodeValue(byte[] key, byte[] bytes) {
    if (bytes == null) {
      return null;
    }
    state.budget().decode(bytes);
    Object value;
    try {
      value = container().valueType().decode(bytes);
    } catch (RuntimeException e) {
      throw state.unreadable(position, e);
    }
    if (state.mutations() != null) {
      state.mutations().add(this, key, bytes, value);
    }
    return (V) value;
  }

  void put(byte[] key, Object value) {
    state.requireWritable(position);
    byte[] current = tree().get(key);
    byte[] next = container().value(current == null ? key : null, value);
    if (!Arrays.equals(current, next)) {
      state.replace(position, state.table(position).with(key, current, next));
    }
    if (state.mutations() != null) {
      state.mutations().add(this, key, next, value);
    }
  }

  /** Returns the bytes that the key had, or null. */
  byte[] remove(byte[] key) {
    state.requireWritable(position);
    byte[] current = tree().get(key);
    if (current != null) {
      state.replace(position, state.table(position).with(key, current, null));
    }
    return current;
  }

  /** Removes some of the rows. */
  void removeAll(TreePMap<byte[], byte[]> some) {
    state.requireWritable(position);
    if (some.size() == tree().size()) {
      state.replace(position, Table.EMPTY);
    } else {
      some.entrySet().forEach(row -> remove(row.getKey()));
    }
  }
}
