package io.vertxraft.tools.verification.explore;

/** The part of a host that an {@link ExchangeSearch} models around each core. */
enum Hosting {
  /** The members are plain nodes. */
  NONE,
  /** Idle members stop their timers; see {@link IdleHost}. */
  QUIESCENCE,
  /** Replicas are deleted and created; see {@link Tenancy}. */
  REPLICAS
}
