package io.vertxraft.tools.benchmark.groups;

/** The optional measurements that follow the first start. */
enum Part {
  /** The balance of leaders, and the resources without load. */
  IDLE,
  /** The throughput. */
  LOAD,
  /** The elections that a short pause causes. */
  PAUSE,
  /** The failover after a kill. */
  CRASH,
  /** A restart of all three hosts. */
  RESTART
}
