package io.vertxraft.coordination.guide;

import io.vertx.core.Future;
import io.vertxraft.coordination.Coordination;

/** Writes an invoice while no other node does. */
public class Invoices {
  /** A store that refuses a token below the highest it has seen for the invoice. */
  public interface Store {
    Future<Void> write(String id, String text, long fencingToken);
  }

  public static Future<Void> update(
      Coordination coordination, Store store, String id, String text) {
    return coordination.withLock(
        "invoice-" + id, 5_000, lock -> store.write(id, text, lock.fencingToken()));
  }
}
