package io.vertxraft.tools.benchmark.reads;

/** The row that every system stores, with the width of an account of pgbench. */
record Account(int branch, long balance, String filler) {
  static final int FILLER_LENGTH = 84;

  private static final int PER_BRANCH = 100_000;

  static Account of(int id) {
    return new Account(id / PER_BRANCH, id, " ".repeat(FILLER_LENGTH));
  }

  /** Throws unless this is the row that {@link #of} makes for the id. */
  void verify(int id) {
    if (balance != id) {
      throw new IllegalStateException("the read of row " + id + " returned " + this);
    }
  }
}
