package io.vertxraft.server.impl.http;

import io.micrometer.core.instrument.config.MeterFilter;
import java.util.Set;

/** Gives all unknown HTTP methods one name, so that callers cannot add metrics without limit. */
public final class MethodLabels {
  private static final Set<String> KNOWN =
      Set.of("GET", "HEAD", "POST", "PUT", "DELETE", "CONNECT", "OPTIONS", "TRACE", "PATCH");

  private MethodLabels() {}

  static String of(String method) {
    return KNOWN.contains(method) ? method : "OTHER";
  }

  /** Returns a filter for a registry of Vert.x's metrics, which also cover the peer port. */
  public static MeterFilter filter() {
    return MeterFilter.replaceTagValues("method", MethodLabels::of);
  }
}
