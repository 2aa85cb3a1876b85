package io.vertxraft.impl.layers;

import java.util.Arrays;
import java.util.List;

/** A position among sorted changes, which begins at the first. Not thread-safe. */
public abstract class ChangeCursor {
  private byte[] key;
  private int weight;
  private boolean isRemoval;

  /** Returns the key, or null after the last change. */
  public final byte[] key() {
    return key;
  }

  /** Returns what the change adds to the number of entries below it: 1, 0 or -1. */
  public final int weight() {
    return weight;
  }

  /** Returns whether the key has no entry after the change. */
  public final boolean isRemoval() {
    return isRemoval;
  }

  /** Returns the value. That of a removal only determines the key's {@link Lookup}. */
  public abstract byte[] value();

  /** Moves to the next change. */
  public abstract void next();

  protected final void moveTo(byte[] nextKey, int nextWeight, boolean removes) {
    key = nextKey;
    weight = nextWeight;
    isRemoval = removes;
  }

  /** Returns the sum of changes: each key has its newest value, and the sum of its weights. */
  public static ChangeCursor merge(List<ChangeCursor> newestFirst, boolean isReversed) {
    return newestFirst.size() == 1
        ? newestFirst.get(0)
        : new Merged(newestFirst.toArray(ChangeCursor[]::new), isReversed);
  }

  /** Compares all inputs in each step, which is faster than a heap for so few. */
  private static final class Merged extends ChangeCursor {
    private final ChangeCursor[] inputs;
    private final int direction;

    /** The inputs at the current key, newest first. They move on only when this does. */
    private final ChangeCursor[] current;

    private int count;

    Merged(ChangeCursor[] inputs, boolean isReversed) {
      this.inputs = inputs;
      this.direction = isReversed ? -1 : 1;
      this.current = new ChangeCursor[inputs.length];
      next();
    }

    @Override
    public byte[] value() {
      return current[0].value();
    }

    @Override
    public void next() {
      while (count > 0) {
        current[--count].next();
      }
      int sum = 0;
      for (ChangeCursor each : inputs) {
        if (each.key == null) {
          continue;
        }
        int order = count == 0 ? -1 : direction * Arrays.compareUnsigned(each.key, current[0].key);
        if (order < 0) {
          count = 0;
          sum = 0;
        }
        if (order <= 0) {
          current[count++] = each;
          sum += each.weight();
        }
      }
      moveTo(count == 0 ? null : current[0].key, sum, count > 0 && current[0].isRemoval);
    }
  }
}
