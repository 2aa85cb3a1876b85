package io.vertxraft.app.impl.rows;

import io.vertxraft.impl.bytes.Varints;
import io.vertxraft.impl.layers.Lookup;
import java.nio.ByteBuffer;

/**
 * How the values of a tree are stored in files.
 *
 * @param <V> the type of the values
 */
public interface ValueForm<V> {
  ValueForm<byte[]> ROWS =
      new ValueForm<>() {
        private static final byte[] NONE = {};

        @Override
        public Lookup lookup() {
          return Lookup.KEY;
        }

        @Override
        public byte[] encode(byte[] row) {
          return row;
        }

        @Override
        public byte[] decode(byte[] bytes) {
          return bytes;
        }

        @Override
        public byte[] ofRemoval(byte[] row) {
          return NONE;
        }
      };

  /** The entries of an index, whose value is the length of their term. */
  ValueForm<Integer> TERMS =
      new ValueForm<>() {
        @Override
        public Lookup lookup() {
          return Lookup.TERM;
        }

        @Override
        public byte[] encode(Integer length) {
          return Varints.of(length);
        }

        @Override
        public Integer decode(byte[] bytes) {
          return (int) Varints.read(ByteBuffer.wrap(bytes)::get);
        }

        @Override
        public Integer ofRemoval(Integer length) {
          return length;
        }
      };

  Lookup lookup();

  byte[] encode(V value);

  V decode(byte[] bytes);

  /** Returns what a removal keeps of a value: no more than its {@link #lookup} needs. */
  V ofRemoval(V value);
}
