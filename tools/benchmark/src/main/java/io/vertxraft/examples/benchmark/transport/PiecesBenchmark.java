package io.vertxraft.examples.benchmark.transport;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.SnapshotReply;
import io.vertxraft.protocol.SnapshotRequest;
import io.vertxraft.spi.PeerAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * A snapshot of 1 GiB from one node to another, and the round trips of single entries with and
 * without it, taking turns in one run.
 */
public final class PiecesBenchmark {
  private static final long SNAPSHOT_BYTES = 1024L * 1024 * 1024;
  private static final int PIECE_BYTES = 256 * 1024;
  private static final long PIECES = SNAPSHOT_BYTES / PIECE_BYTES;
  private static final int WINDOW = 4;
  private static final int ROUNDS = 5;

  private final Node asker;
  private final AppendEntries append = new AppendEntries(1, 0, 0, 0, Node.entries(1));

  // Confined to the asker's context.
  private List<Long> roundTripNanos = new ArrayList<>();
  private long sentAtNanos;
  private boolean pinging;
  private long asked;
  private long received;
  private Promise<Void> whole;

  private PiecesBenchmark(Vertx vertx, GrpcTransport transport, List<PeerAddress> members) {
    asker = Node.join(vertx, transport, "n1", members, (self, message) -> receive(message));
  }

  /** Argument: bytes per second that the source sends at most; without it there is no limit. */
  public static void main(String[] args) throws Exception {
    long bytesPerSecondMax = args.length == 0 ? 0 : Long.parseLong(args[0]);
    Vertx vertx = Vertx.vertx();
    // Event loops of its own, as another process would have.
    Vertx other = Vertx.vertx();
    try {
      List<PeerAddress> members = Node.twoAddresses();
      GrpcTransport source =
          GrpcTransport.create(
              other, new GrpcTransportOptions().setSnapshotBytesPerSecondMax(bytesPerSecondMax));
      byte[] piece = new byte[PIECE_BYTES];
      ThreadLocalRandom.current().nextBytes(piece);
      Node.join(other, source, "n2", members, (self, message) -> serve(self, message, piece));
      GrpcTransport transport = GrpcTransport.create(vertx);
      PiecesBenchmark benchmark = new PiecesBenchmark(vertx, transport, members);
      Node.awaitConnected(transport);
      Node.awaitConnected(source);
      benchmark.run();
    } finally {
      Node.get(vertx.close());
      Node.get(other.close());
    }
  }

  private static void serve(Node self, Message message, byte[] piece) {
    if (message instanceof SnapshotRequest request) {
      self.send(
          "n1",
          new SnapshotReply(
              request.requestId(), SnapshotReply.Outcome.OK, piece, false, piece.length));
    } else if (message instanceof AppendEntries entries) {
      self.send("n1", AppendEntriesReply.accepted(entries.term(), entries.prevLogIndex()));
    }
  }

  private void run() throws Exception {
    List<Long> alone = new ArrayList<>();
    List<Long> beside = new ArrayList<>();
    for (int round = 0; round <= ROUNDS; round++) {
      List<Long> without = pingDuring(() -> TimeUnit.SECONDS.sleep(2));
      double[] seconds = new double[2];
      List<Long> with = pingDuring(() -> seconds[0] = fetch());
      seconds[1] = fetch();
      System.out.printf(
          Locale.ROOT,
          "%s: %.0f MiB/s, beside entries %.0f MiB/s%n",
          round == 0 ? "warm-up" : "round " + round,
          SNAPSHOT_BYTES / seconds[1] / (1 << 20),
          SNAPSHOT_BYTES / seconds[0] / (1 << 20));
      if (round > 0) {
        alone.addAll(without);
        beside.addAll(with);
      }
    }
    for (double share : new double[] {0.5, 0.9, 0.99}) {
      double before = micros(alone, share);
      double after = micros(beside, share);
      System.out.printf(
          Locale.ROOT,
          "round trip of an entry, p%.0f: %.0f us alone, %.0f us beside a snapshot, %.1fx%n",
          100 * share,
          before,
          after,
          after / before);
    }
  }

  private static double micros(List<Long> nanos, double share) {
    Collections.sort(nanos);
    return nanos.get((int) (nanos.size() * share)) / 1e3;
  }

  private interface Work {
    void run() throws Exception;
  }

  /** Nanoseconds of each round trip, one at a time, during work. */
  private List<Long> pingDuring(Work work) throws Exception {
    asker.run(
        () -> {
          roundTripNanos = new ArrayList<>();
          pinging = true;
          ping();
        });
    work.run();
    Promise<List<Long>> stopped = Promise.promise();
    asker.run(
        () -> {
          pinging = false;
          stopped.complete(List.copyOf(roundTripNanos));
        });
    return Node.get(stopped.future());
  }

  private void ping() {
    sentAtNanos = System.nanoTime();
    asker.send("n2", append);
  }

  /** Fetches all chunks, several at a time, and returns the elapsed seconds. */
  private double fetch() {
    long started = System.nanoTime();
    Promise<Void> done = Promise.promise();
    asker.run(
        () -> {
          whole = done;
          asked = 0;
          received = 0;
          for (int i = 0; i < WINDOW; i++) {
            ask();
          }
        });
    Node.get(done.future());
    return (System.nanoTime() - started) / 1e9;
  }

  private void ask() {
    if (asked < PIECES) {
      asker.send(
          "n2", new SnapshotRequest(asked, 1, "data", asked * PIECE_BYTES, PIECE_BYTES, false));
      asked++;
    }
  }

  private void receive(Message message) {
    if (message instanceof SnapshotReply) {
      received++;
      ask();
      if (received == PIECES) {
        whole.complete();
      }
    } else if (message instanceof AppendEntriesReply && pinging) {
      roundTripNanos.add(System.nanoTime() - sentAtNanos);
      ping();
    }
  }
}
