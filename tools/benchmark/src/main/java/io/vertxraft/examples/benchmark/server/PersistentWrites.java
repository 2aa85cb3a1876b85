package io.vertxraft.examples.benchmark.server;

import io.vertxraft.examples.harness.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes distinct keys, a few at a time, retrying each on the next member until it is acknowledged.
 * Late writes are made up afterwards.
 */
final class PersistentWrites implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT).build();
  private final List<Integer> ports;
  private final CountDownLatch ended;
  private final int rate;
  private final long begun = System.nanoTime();

  /** Keys by the time of their acknowledgement. */
  private final ConcurrentSkipListMap<Long, Long> acknowledged = new ConcurrentSkipListMap<>();

  private final AtomicLong next = new AtomicLong();

  /** The member that accepted the last write, which is tried first. */
  private volatile int taker;

  private volatile boolean stopped;

  /**
   * Starts writing.
   *
   * @param rate writes per second; 0 for unlimited
   */
  PersistentWrites(Collection<Integer> ports, int inFlight, int rate) {
    this.rate = rate;
    this.ports = List.copyOf(ports);
    this.ended = new CountDownLatch(inFlight);
    for (int i = 0; i < inFlight; i++) {
      Thread thread = new Thread(this::run, "writes " + i);
      thread.setDaemon(true);
      thread.start();
    }
  }

  private void run() {
    try {
      while (!stopped) {
        long key = next.getAndIncrement();
        awaitTurn(key);
        write(key);
      }
    } finally {
      ended.countDown();
    }
  }

  private void awaitTurn(long key) {
    long due = rate == 0 ? begun : begun + key * TimeUnit.SECONDS.toNanos(1) / rate;
    while (!stopped && System.nanoTime() - due < 0) {
      LockSupport.parkNanos(due - System.nanoTime());
    }
  }

  private void write(long key) {
    int place = taker;
    while (!stopped) {
      if (isTaken(ports.get(place), key)) {
        taker = place;
        long now = System.nanoTime();
        while (acknowledged.putIfAbsent(now, key) != null) {
          now++;
        }
        return;
      }
      place = (place + 1) % ports.size();
    }
  }

  private boolean isTaken(int port, long key) {
    HttpRequest request =
        HttpRequest.newBuilder(uri(port, key))
            .timeout(TIMEOUT)
            .PUT(BodyPublishers.ofString(Long.toString(key)))
            .build();
    try {
      return client.send(request, BodyHandlers.discarding()).statusCode() == 200;
    } catch (IOException gone) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      stopped = true;
      return false;
    }
  }

  private static URI uri(int port, long key) {
    return URI.create(String.format(Locale.ROOT, "http://127.0.0.1:%d/kv/k%d", port, key));
  }

  int count() {
    return acknowledged.size();
  }

  double perSecond(long from, long to) {
    return acknowledged.subMap(from, to).size() / ((to - from) / 1e9);
  }

  /** The longest time between two acknowledgements. */
  double longestPauseMillis(long from, long to) {
    long last = from;
    long longest = 0;
    for (long at : acknowledged.subMap(from, to).keySet()) {
      longest = Math.max(longest, at - last);
      last = at;
    }
    return longest / 1e6;
  }

  /** Waits until no write is in flight. */
  void stop() throws InterruptedException {
    stopped = true;
    ended.await();
  }

  /** How many of the acknowledged writes a member does not have. */
  long countMissing(ServerProcess member) throws IOException {
    long missing = 0;
    for (long key : acknowledged.values()) {
      byte[] value = member.get("/kv/k" + key).body();
      missing += new String(value, StandardCharsets.UTF_8).equals(Long.toString(key)) ? 0 : 1;
    }
    return missing;
  }

  @Override
  public void close() {
    stopped = true;
  }
}
