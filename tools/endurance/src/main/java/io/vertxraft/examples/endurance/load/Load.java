package io.vertxraft.examples.endurance.load;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Writes at a steady rate through all members, regardless of faults. Everything runs on one
 * context, which also owns the ledger.
 */
public final class Load {
  private static final int TICK_MS = 10;
  private static final int RETRY_MS = 100;

  /** High enough that an unresponsive member cannot starve requests to the others. */
  private static final int IN_FLIGHT_MAX = 1_024;

  private static final int SERVER_ERROR = 500;

  /** A caller that waits for the group to serve. */
  private record Waiting(long sinceNanos, Promise<Long> served) {}

  private final Vertx vertx;
  private final Context context;
  private final KvClient client;
  private final Workload workload;
  private final Ledger ledger;
  private final Values values;
  private final List<Integer> ports;
  private final Findings findings;
  private final Random random;
  private final BitSet busy;
  private final List<Waiting> waiting = new ArrayList<>();
  private int inFlight;
  private double due;
  private long timer = -1;
  private int nextToFill;
  private int filled;
  private boolean ended;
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
    this.workload = workload;
    this.ledger = ledger;
    this.values = new Values(workload);
    this.ports = List.copyOf(ports);
    this.findings = findings;
    this.random = new Random(seed);
    this.busy = new BitSet(ledger.keys());
  }

  /** Writes each key once, as fast as the group takes it. */
  public Future<Void> fill(int atOnce) {
    Promise<Void> done = Promise.promise();
    context.runOnContext(
        start -> {
          for (int i = 0; i < atOnce; i++) {
            fillNext(done);
          }
        });
    return done.future();
  }

  private void fillNext(Promise<Void> done) {
    if (nextToFill < ledger.keys()) {
      fill(nextToFill++, done);
    }
  }

  private void fill(int key, Promise<Void> done) {
    if (busy.get(key)) {
      vertx.setTimer(RETRY_MS, again -> fill(key, done));
      return;
    }
    visit(key)
        .onComplete(
            visited -> {
              if (ended) {
                done.tryFail("the load has ended");
              } else if (ledger.promised(key) == 0) {
                vertx.setTimer(RETRY_MS, again -> fill(key, done));
              } else if (++filled == ledger.keys()) {
                done.tryComplete();
              } else {
                fillNext(done);
              }
            });
  }

  /** How many keys there are. */
  public int keys() {
    return ledger.keys();
  }

  /** Begins to write at the rate of the workload. */
  public void start() {
    start(workload.writesPerSecond());
  }

  /** Begins to write at another rate. */
  public void start(int writesPerSecond) {
    context.runOnContext(start -> timer = vertx.setPeriodic(TICK_MS, id -> tick(writesPerSecond)));
  }

  /** Stops the load permanently; completes when no request is in flight. */
  public Future<Void> stop() {
    Promise<Void> stopped = Promise.promise();
    context.runOnContext(
        stop -> {
          ended = true;
          vertx.cancelTimer(timer);
          vertx.setPeriodic(
              TICK_MS,
              look -> {
                if (inFlight == 0) {
                  vertx.cancelTimer(look);
                  stopped.tryComplete();
                }
              });
        });
    return stopped.future();
  }

  private void tick(int writesPerSecond) {
    due = Math.min(due + writesPerSecond * TICK_MS / 1_000.0, IN_FLIGHT_MAX);
    while (due >= 1 && inFlight < IN_FLIGHT_MAX) {
      due--;
      int key = random.nextInt(ledger.keys());
      if (!busy.get(key)) {
        visit(key);
      }
    }
  }

  /** Writes a key through some member, or reads it if the last write's outcome is unknown. */
  private Future<Void> visit(int key) {
    busy.set(key);
    inFlight++;
    int port = ports.get(random.nextInt(ports.size()));
    return (ledger.isUncertain(key) ? read(port, key).<Void>mapEmpty() : write(port, key))
        .onComplete(
            done -> {
              busy.clear(key);
              inFlight--;
            });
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

  private Future<Integer> check(Check.Reader reader, List<Integer> through, int round) {
    Promise<Integer> checked = Promise.promise();
    context.runOnContext(
        start ->
            new Check(vertx, reader, ledger.keys(), through, round, findings)
                .run()
                .onComplete(checked));
    return checked.future();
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
