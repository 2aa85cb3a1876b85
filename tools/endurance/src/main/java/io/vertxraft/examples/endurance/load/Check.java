package io.vertxraft.examples.endurance.load;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Reads every key concurrently, retrying until each read succeeds. Confined to the load's context.
 */
final class Check {
  private static final int AT_ONCE = 256;
  private static final int RETRY_MS = 100;

  /** A member that does not respond for this long is considered unavailable. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** The read budget. With more keys, each key is read through only one member. */
  private static final int READS_MAX = 60_000;

  /** Reads and verifies a key through a member, and returns whether it responded. */
  interface Reader {
    Future<Boolean> read(int port, int key);
  }

  private final Vertx vertx;
  private final Reader reader;
  private final int keys;
  private final List<Integer> ports;
  private final int shift;
  private final int reads;
  private final Findings findings;
  private final Promise<Integer> done = Promise.promise();
  private int next;
  private int answered;

  /**
   * Creates a check.
   *
   * @param shift rotates the assignment of keys to members
   */
  Check(Vertx vertx, Reader reader, int keys, List<Integer> ports, int shift, Findings findings) {
    this.vertx = vertx;
    this.reader = reader;
    this.keys = keys;
    this.ports = ports;
    this.shift = shift;
    this.reads = (long) keys * ports.size() <= READS_MAX ? keys * ports.size() : keys;
    this.findings = findings;
  }

  /** Reads all keys, and returns the number of reads. */
  Future<Integer> run() {
    for (int i = 0; i < AT_ONCE; i++) {
      readNext();
    }
    return done.future();
  }

  private void readNext() {
    if (next < reads) {
      read(next++, System.nanoTime());
    }
  }

  private void read(int number, long began) {
    int key = number % keys;
    // Beyond the first round of keys each gets the next member; with one round the keys take turns.
    int member = (number / keys + key + shift) % ports.size();
    reader
        .read(ports.get(member), key)
        .onComplete(
            read -> {
              if (read.succeeded() && read.result()) {
                finish();
              } else if (System.nanoTime() - began > PATIENCE_NANOS) {
                findings.add(
                    String.format(
                        Locale.ROOT,
                        "key %d cannot be read through the member at port %d",
                        key,
                        ports.get(member)));
                finish();
              } else {
                vertx.setTimer(RETRY_MS, again -> read(number, began));
              }
            });
  }

  private void finish() {
    if (++answered == reads) {
      done.complete(reads);
    } else {
      readNext();
    }
  }
}
