package io.vertxraft.tools.endurance.load;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.tools.harness.LoadDriver;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Writes at a steady rate through all members, regardless of faults. Everything runs on one
 * context, which also owns the ledger.
 */
public final class Load {
  private static final int RETRY_MS = 100;

  /** High enough that an unresponsive member cannot starve requests to the others. */
  private static final int IN_FLIGHT_MAX = 1_024;

  private static final int SERVER_ERROR = 500;
  private static final int WINDOW_MIN = 8;
  private static final int WINDOW_MAX = 256;
  private static final int KEYS_PER_WINDOW_SLOT = 64;

  /** The read budget of a check. With more keys, each key is read through only one member. */
  private static final int READS_MAX = 60_000;

  /** A key that cannot be read through a member for this long is a violation. */
  private static final long READ_PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(3);

  /** Reads and verifies a key through a member, and returns whether it responded. */
  private interface Reader {
    Future<Boolean> read(int port, int key);
  }

  /** A caller that waits for the group to serve. */
  private record Waiting(long sinceNanos, Promise<Long> served) {}

  private final Vertx vertx;
  private final Context context;
  private final KvClient client;
  private final Ledger ledger;
  private final Values values;
  private final List<Integer> ports;
  private final Findings findings;
  private final Random random;
  private final BitSet busy;
  private final List<Waiting> waiting = new ArrayList<>();
  private volatile LoadDriver steady;
  private volatile boolean ended;
  private volatile long written;

  /**
   * Creates a load without starting it.
   *
   * @param context the context that owns the ledger
   * @param ports the members' HTTP ports
   */
  public Load(
      Vertx vertx,
      Context context,
      KvClient client,
      Workload workload,
      Ledger ledger,
      List<Integer> ports,
      Findings findings,
      long seed) {
    this.vertx = vertx;
    this.context = context;
    this.client = client;
    this.ledger = ledger;
    this.values = new Values(workload);
    this.ports = List.copyOf(ports);
    this.findings = findings;
    this.random = new Random(seed);
    this.busy = new BitSet(ledger.keys());
  }

  /** Writes each key once, as fast as the group takes it. */
  public Future<Void> fill() {
    return Future.fromCompletionStage(
        driver(window(), key -> retry(() -> fillKey((int) key))).run(ledger.keys()));
  }

  /** Returns whether the key has a value. */
  private Future<Boolean> fillKey(int key) {
    if (ended) {
      return Future.failedFuture("the load has ended");
    }
    return busy.get(key)
        ? Future.succeededFuture(false)
        : visit(key).map(visited -> ledger.promised(key) > 0);
  }

  /**
   * Returns the requests in flight during a fill or a check. Few keys need few, and a burst would
   * make servers that have just started on a slow machine time out.
   */
  private int window() {
    return Math.max(WINDOW_MIN, Math.min(WINDOW_MAX, ledger.keys() / KEYS_PER_WINDOW_SLOT));
  }

  private LoadDriver driver(int inFlightMax, LongFunction<Future<Void>> operation) {
    return new LoadDriver(
        task -> context.runOnContext(start -> task.run()),
        inFlightMax,
        (number, due) -> operation.apply(number).toCompletionStage());
  }

  /** Repeats an attempt until it returns true or fails. */
  private Future<Void> retry(Supplier<Future<Boolean>> attempt) {
    Promise<Void> done = Promise.promise();
    retry(attempt, done);
    return done.future();
  }

  private void retry(Supplier<Future<Boolean>> attempt, Promise<Void> done) {
    attempt
        .get()
        .onComplete(
            succeeded -> {
              if (succeeded) {
                done.complete();
              } else {
                vertx.setTimer(RETRY_MS, again -> retry(attempt, done));
              }
            },
            done::fail);
  }

  /** How many keys there are. */
  public int keys() {
    return ledger.keys();
  }

  /** Begins to write at a steady rate. */
  public void start(int writesPerSecond) {
    steady = driver(IN_FLIGHT_MAX, number -> visitAnyKey()).start(writesPerSecond);
  }

  /** Stops the load permanently; completes when no request of the steady load is in flight. */
  public Future<Void> stop() {
    ended = true;
    return steady == null ? Future.succeededFuture() : Future.fromCompletionStage(steady.stop());
  }

  private Future<Void> visitAnyKey() {
    int key = random.nextInt(ledger.keys());
    return busy.get(key)
        ? Future.succeededFuture()
        : visit(key).onFailure(cause -> findings.add("the load has stopped: " + cause));
  }

  /** Writes a key through some member, or reads it if the last write's outcome is unknown. */
  private Future<Void> visit(int key) {
    busy.set(key);
    int port = ports.get(random.nextInt(ports.size()));
    return (ledger.isUncertain(key) ? read(port, key).<Void>mapEmpty() : write(port, key))
        .onComplete(done -> busy.clear(key));
  }

  private Future<Void> write(int port, int key) {
    long began = System.nanoTime();
    int version = ledger.attempt(key);
    return client
        .put(port, key, values.of(key, version), ledger.expectedIndex(key))
        .map(
            answer -> {
              if (answer.isDone()) {
                written++;
                ledger.acknowledged(key, version, answer.index());
                served(began);
              } else if (answer.isRefused()) {
                ledger.refused(key, version);
              }
              if (!answer.isDone() && answer.status() != Answer.NOT_SENT) {
                ledger.uncertain(key);
              }
              reportFault(answer, "write of key " + key);
              return null;
            });
  }

  /** Reads and verifies a key, and returns whether the member responded. */
  private Future<Boolean> read(int port, int key) {
    int promised = ledger.promised(key);
    return client
        .get(port, key)
        .map(
            answer -> {
              reportFault(answer, "read of key " + key);
              Reading reading = reading(key, answer);
              if (reading == null) {
                return false;
              }
              String wrong = ledger.read(key, promised, reading);
              if (wrong != null) {
                findings.add(wrong + ", reported by the member at port " + port);
              }
              return true;
            });
  }

  /** Returns the key's state from a response, or null if the read failed. */
  private Reading reading(int key, Answer answer) {
    if (answer.status() == 404) {
      return new Reading(Reading.ABSENT, 0);
    }
    return answer.isDone() ? new Reading(values.version(key, answer.body()), answer.index()) : null;
  }

  private void reportFault(Answer answer, String what) {
    if (answer.status() == SERVER_ERROR) {
      findings.add(String.format(Locale.ROOT, "%s: %s", what, answer));
    }
  }

  private void served(long began) {
    Iterator<Waiting> all = waiting.iterator();
    while (all.hasNext()) {
      Waiting one = all.next();
      if (began - one.sinceNanos >= 0) {
        all.remove();
        one.served.complete(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - one.sinceNanos));
      }
    }
  }

  /**
   * Waits for the acknowledgement of a write that starts after a given time.
   *
   * @param sinceNanos the time, from {@link System#nanoTime}
   * @return the milliseconds from then to the acknowledgement
   */
  public Future<Long> servedSince(long sinceNanos) {
    Promise<Long> served = Promise.promise();
    context.runOnContext(add -> waiting.add(new Waiting(sinceNanos, served)));
    return served.future();
  }

  /**
   * Verifies every key while the load continues.
   *
   * @param through the HTTP ports of the members to read from
   * @param round the sequence number of the check
   * @return the number of reads; violations are added to the findings
   */
  public Future<Integer> check(List<Integer> through, int round) {
    return check(this::read, through, round);
  }

  /**
   * Verifies every key of a copy of the group.
   *
   * @param port the copy's HTTP port
   * @param promises the acknowledged versions when the copy was made
   */
  public Future<Integer> checkCopy(int port, int[] promises) {
    return check((from, key) -> readCopy(from, key, promises[key]), List.of(port), 0);
  }

  /** The round rotates the assignment of keys to members. */
  private Future<Integer> check(Reader reader, List<Integer> through, int round) {
    int keys = ledger.keys();
    int reads = (long) keys * through.size() <= READS_MAX ? keys * through.size() : keys;
    LongFunction<Future<Void>> readOne =
        number -> {
          int key = (int) (number % keys);
          // Each further pass over the keys gives every key to the next member.
          int member = (int) ((number / keys + key + round) % through.size());
          return readPatiently(reader, through.get(member), key);
        };
    return Future.fromCompletionStage(driver(window(), readOne).run(reads)).map(reads);
  }

  private Future<Void> readPatiently(Reader reader, int port, int key) {
    if (findings.count() > 0) {
      // The run has failed, and each further key could take as long.
      return Future.succeededFuture();
    }
    long deadline = System.nanoTime() + READ_PATIENCE_NANOS;
    return retry(
        () -> {
          if (System.nanoTime() - deadline < 0) {
            return reader.read(port, key);
          }
          findings.add("key " + key + " cannot be read through the member at port " + port);
          return Future.succeededFuture(true);
        });
  }

  private Future<Boolean> readCopy(int port, int key, int promised) {
    return client
        .get(port, key)
        .map(
            answer -> {
              Reading reading = reading(key, answer);
              if (reading == null) {
                return false;
              }
              String wrong = ledger.judge(key, promised, reading);
              if (wrong != null) {
                findings.add(wrong + ", in the copy");
              }
              return true;
            });
  }

  /** Returns the acknowledged version of every key. */
  public Future<int[]> promises() {
    Promise<int[]> promises = Promise.promise();
    context.runOnContext(look -> promises.complete(ledger.promises()));
    return promises.future();
  }

  /** How many writes have been acknowledged. */
  public long written() {
    return written;
  }
}
