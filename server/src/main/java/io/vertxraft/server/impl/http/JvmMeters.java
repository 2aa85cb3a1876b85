package io.vertxraft.server.impl.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;

/** Publishes the heap and the collector in a registry that Vert.x does not know. */
final class JvmMeters {
  private JvmMeters() {}

  /** Registers the meters, and returns what stops listening to the collector. Blocks. */
  static Runnable bind(MeterRegistry registry) {
    // A custom runtime image may lack the module.
    if (ModuleLayer.boot().findModule("java.management").isEmpty()) {
      return () -> {};
    }
    new JvmMemoryMetrics().bindTo(registry);
    JvmGcMetrics collector = new JvmGcMetrics();
    collector.bindTo(registry);
    return collector::close;
  }
}
