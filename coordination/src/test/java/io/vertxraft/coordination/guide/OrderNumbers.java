package io.vertxraft.coordination.guide;

import io.vertx.core.Future;
import io.vertxraft.coordination.Coordination;

/** Hands out numbers that no other node gets. */
public class OrderNumbers {
  public static Future<String> next(Coordination coordination) {
    return coordination.counter("orders").incrementAndGet().map(number -> "order-" + number);
  }
}
