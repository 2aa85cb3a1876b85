package io.vertxraft.tools.endurance.load;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Tracks the values that the group must contain, based on its responses.
 *
 * <p>Each key has one writer, which numbers its attempts from version 1. Each attempt is a
 * compare-and-set. A write with an unknown outcome may therefore take effect late, but never after
 * a later acknowledged write: versions only grow. Confined to one thread; a million keys take 20
 * MB.
 */
public final class Ledger {
  private final int[] known;
  private final long[] indexes;
  private final int[] tried;
  private final BitSet uncertain;

  /** Rejected attempts since each key's last acknowledged write. */
  private final Map<Integer, BitSet> refused = new HashMap<>();

  /** A ledger for a group without any key. */
  public Ledger(int keys) {
    known = new int[keys];
    indexes = new long[keys];
    tried = new int[keys];
    uncertain = new BitSet(keys);
  }

  /** How many keys there are. */
  public int keys() {
    return known.length;
  }

  /** Starts an attempt, and returns its version. */
  public int attempt(int key) {
    return ++tried[key];
  }

  /** The log index that the key is expected to have, on which an attempt depends; 0 if absent. */
  public long expectedIndex(int key) {
    return indexes[key];
  }

  /** Returns the newest version that the group must contain, or 0. */
  public int promised(int key) {
    return known[key];
  }

  /** Returns {@link #promised} for every key. */
  public int[] promises() {
    return known.clone();
  }

  /** Whether the key has to be read before it can be written. */
  public boolean isUncertain(int key) {
    return uncertain.get(key);
  }

  /** Records that an attempt was acknowledged. */
  public void acknowledged(int key, int version, long index) {
    if (version > known[key]) {
      known[key] = version;
      indexes[key] = index;
      refused.remove(key);
    }
  }

  /** Records that an attempt was rejected and can never take effect. */
  public void refused(int key, int version) {
    refused.computeIfAbsent(key, none -> new BitSet()).set(version);
  }

  /** Records an unknown outcome or a failed precondition. The key must be read next. */
  public void uncertain(int key) {
    uncertain.set(key);
  }

  /**
   * Verifies and records the result of a read.
   *
   * @param promised the value of {@link #promised} when the read started
   * @return the violation, or null
   */
  public String read(int key, int promised, Reading reading) {
    String wrong = judge(key, promised, reading);
    if (wrong == null) {
      acknowledged(key, reading.version(), reading.index());
      uncertain.clear(key);
    }
    return wrong;
  }

  /** Verifies a read from a copy of the group, without recording it. */
  public String judge(int key, int promised, Reading reading) {
    int version = reading.version();
    BitSet never = refused.get(key);
    if (version == Reading.DAMAGED) {
      return String.format(Locale.ROOT, "key %d holds a value that was never written", key);
    } else if (version == Reading.ABSENT && promised > 0) {
      return String.format(
          Locale.ROOT, "key %d is missing: version %d was acknowledged", key, promised);
    } else if (version < promised) {
      return String.format(
          Locale.ROOT,
          "key %d holds version %d, after version %d was acknowledged",
          key,
          version,
          promised);
    } else if (version > tried[key]) {
      return String.format(
          Locale.ROOT,
          "key %d holds version %d, and only %d were written",
          key,
          version,
          tried[key]);
    } else if (never != null && never.get(version)) {
      return String.format(
          Locale.ROOT, "key %d holds version %d, which was rejected", key, version);
    }
    return null;
  }
}
