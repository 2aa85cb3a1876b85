package io.vertxraft.leveldb.impl.directory;

/**
 * The structure of the number under which a replica is stored: a slot in its low 20 bits and the
 * generation of that slot above. The slot is a position in files of fixed-size records, and is
 * reused after a deletion. A number is never reused, so records of a deleted replica that reappear
 * after corruption cannot pass for those of its successor.
 */
public final class GroupNumbers {
  /** The difference between a number and the next one of its slot. */
  static final int GENERATION = 1 << 20;

  private GroupNumbers() {}

  /** Returns the slot of a number, from 1. */
  public static int slot(int number) {
    return number & (GENERATION - 1);
  }
}
