package io.vertxraft.metrics.impl;

/** Corrects what Micrometer cannot express in the Prometheus text format. */
public final class Exposition {
  private static final String LATENCY = "# TYPE raft_stage_latency_seconds ";

  private Exposition() {}

  /**
   * Returns a scrape in which the stage latency is untyped, because a gauge may not have the label
   * {@code quantile}. A summary would change the series: it needs a sum and a count, and Prometheus
   * 3 stores its {@code quantile="1"} as {@code "1.0"}.
   */
  public static String of(String scrape) {
    return scrape.replace(LATENCY + "gauge\n", LATENCY + "untyped\n");
  }
}
