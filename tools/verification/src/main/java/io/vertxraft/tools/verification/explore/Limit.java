package io.vertxraft.tools.verification.explore;

/** The budgets of an {@link ExchangeSearch}: how often an event may happen, four bits each. */
enum Limit {
  /** Election timeouts. */
  TIMEOUTS("timeouts"),
  /** Client commands. */
  VALUES("values"),
  /** Crashes, each followed by a restart with the same disk. */
  RESTARTS("restarts"),
  /** Crashes, each followed by a restart with an empty disk and a new incarnation. */
  DISK_LOSSES("diskLosses"),
  /** Membership requests. */
  CHANGES("changes"),
  /** Startup handshakes. */
  HANDSHAKES("handshakes"),
  /** Exchanges that end early because all their messages in flight are lost. */
  CUTS("cuts"),
  /** Messages that are held back and delivered at any later time, or never. */
  DELAYS("delays"),
  /** Messages that are delivered, and again at any later time. */
  DUPLICATES("duplicates"),
  /** Heartbeat timers of leaders that may quiesce. */
  ROUNDS("rounds", Hosting.QUIESCENCE),
  /** Changes of a host's opinion of another node, and local pauses. */
  OPINIONS("opinions", Hosting.QUIESCENCE),
  /** Wake-ups by a host. */
  WAKES("wakes", Hosting.QUIESCENCE),
  /** Linearizable reads. */
  READS("reads", Hosting.QUIESCENCE),
  /** Terminal entries. */
  DESTROYS("destroys", Hosting.REPLICAS);

  private static final int BITS = 4;

  private final String key;

  /** The only kind of search that has this limit, or null if all have it. */
  private final Hosting hosting;

  Limit(String key) {
    this(key, null);
  }

  Limit(String key, Hosting hosting) {
    this.key = key;
    this.hosting = hosting;
  }

  boolean appliesTo(Hosting search) {
    return hosting == null || hosting == search;
  }

  /** Returns the name on the command line. */
  String key() {
    return key;
  }

  int left(long budgets) {
    return (int) (budgets >>> (ordinal() * BITS)) & Bounds.COUNT_MAX;
  }

  /** Returns the budgets with this one changed by {@code difference}. */
  long add(long budgets, int difference) {
    return budgets + ((long) difference << (ordinal() * BITS));
  }
}
