package io.vertxraft.runtime.apply;

import static io.vertxraft.impl.text.Text.format;

import java.util.function.IntToLongFunction;

/**
 * Sums of the reply hashes since one log index, from which a replay can find its first difference.
 *
 * <p>To locate every difference exactly would take a stored hash per write. These sums have a fixed
 * size. They locate a difference in the first {@value #DENSE} writes, and a single difference
 * anywhere; otherwise they give a range. Their values are part of the format on disk.
 */
final class ReplySums {
  /** The number of words that hold the checkpoints. */
  static final int WORDS = 8;

  private static final int PER_WORD = 5;
  private static final int BITS = 12;
  private static final int MASK = (1 << BITS) - 1;

  /** A checkpoint follows each of so many writes, and then each doubling of their number. */
  private static final int DENSE = 16;

  private final long afterIndex;
  private final long[] words = new long[WORDS];
  private final long[] checkpointIndexes = new long[WORDS * PER_WORD];
  private int checkpoints;
  private long count;
  private long sum;
  private int weightedSum;

  ReplySums(long afterIndex) {
    this.afterIndex = afterIndex;
  }

  void add(long index, long hash) {
    sum += hash;
    weightedSum += (int) (index * hash);
    count++;
    if ((count <= DENSE || Long.bitCount(count) == 1) && checkpoints < checkpointIndexes.length) {
      words[checkpoints / PER_WORD] |= (sum & MASK) << shift(checkpoints);
      checkpointIndexes[checkpoints++] = index;
    }
  }

  private static int shift(int checkpoint) {
    return checkpoint % PER_WORD * BITS;
  }

  long sum() {
    return sum;
  }

  /** Returns the lower half of the sum of each hash times its index. */
  int weightedSum() {
    return weightedSum;
  }

  /** Returns the number of words that hold a checkpoint. */
  int wordsUsed() {
    return (checkpoints + PER_WORD - 1) / PER_WORD;
  }

  long word(int position) {
    return words[position];
  }

  /** Describes the first write that differs from the recorded sums, which end at {@code end}. */
  String firstDifference(
      int recordedSum, int recordedWeightedSum, IntToLongFunction recordedWords, long end) {
    long from = afterIndex + 1;
    long to = end;
    for (int i = 0; i < checkpoints; i++) {
      long differences = words[i / PER_WORD] ^ recordedWords.applyAsLong(i / PER_WORD);
      if (((differences >>> shift(i)) & MASK) != 0) {
        to = checkpointIndexes[i];
        from = i < DENSE ? to : from;
        break;
      }
      from = checkpointIndexes[i];
    }
    // If only one hash differs, the weighted sum differs by that difference times its index.
    int difference = (int) sum - recordedSum;
    for (long index = from; index <= to; index++) {
      if (from == to || (int) index * difference == weightedSum - recordedWeightedSum) {
        return "the first write that differs is at log index " + index;
      }
    }
    return format("the first write that differs is between log indexes %d and %d", from, to);
  }
}
