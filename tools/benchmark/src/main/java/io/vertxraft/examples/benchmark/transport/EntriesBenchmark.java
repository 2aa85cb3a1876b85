package io.vertxraft.examples.benchmark.transport;

import com.sun.management.OperatingSystemMXBean;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.peer.PeerTransport;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.socket.SocketTransport;
import io.vertxraft.socket.SocketTransportOptions;
import io.vertxraft.spi.PeerAddress;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Measures AppendEntries round trips between two nodes with a fixed number in flight, alternating
 * between the transports.
 */
public final class EntriesBenchmark {
  private static final long WARM_UP_SECONDS = 2;
  private static final long MEASURE_SECONDS = 3;

  private EntriesBenchmark() {}

  /**
   * Arguments: the number of rounds (default 1), and {@code native} for the event loops of the
   * system.
   */
  public static void main(String[] args) throws Exception {
    int rounds = args.length > 0 ? Integer.parseInt(args[0]) : 1;
    boolean ofSystem = args.length > 1 && args[1].equals("native");
    Map<String, Function<Vertx, PeerTransport>> transports = new LinkedHashMap<>();
    transports.put("grpc", GrpcTransport::create);
    transports.put(
        "grpc, own loops",
        v -> GrpcTransport.create(v, new GrpcTransportOptions().setOwnEventLoops(true)));
    transports.put("socket", SocketTransport::create);
    transports.put(
        "socket, own loops",
        v -> SocketTransport.create(v, new SocketTransportOptions().setOwnEventLoops(true)));
    Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(ofSystem));
    try {
      for (int round = 0; round < rounds; round++) {
        for (int inFlight : new int[] {1, 64}) {
          for (int entries : new int[] {1, 64}) {
            for (Map.Entry<String, Function<Vertx, PeerTransport>> kind : transports.entrySet()) {
              run(vertx, kind.getKey(), kind.getValue(), entries, inFlight);
            }
          }
        }
      }
    } finally {
      Node.get(vertx.close());
    }
  }

  private static void run(
      Vertx vertx, String name, Function<Vertx, PeerTransport> create, int entries, int inFlight)
      throws IOException, InterruptedException {
    List<PeerAddress> members = Node.twoAddresses();
    PeerTransport leader = create.apply(vertx);
    PeerTransport follower = create.apply(vertx);
    AppendEntries message = new AppendEntries(1, 0, 0, 0, Node.entries(entries));
    AtomicLong answered = new AtomicLong();
    Node.join(
        vertx,
        follower,
        "n2",
        members,
        (self, m) -> self.send("n1", AppendEntriesReply.accepted(1, 1)));
    Node sender =
        Node.join(
            vertx,
            leader,
            "n1",
            members,
            (self, m) -> {
              answered.incrementAndGet();
              self.send("n2", message);
            });
    Node.awaitConnected(leader);
    Node.awaitConnected(follower);
    sender.run(
        () -> {
          for (int i = 0; i < inFlight; i++) {
            sender.send("n2", message);
          }
        });
    measure(answered, WARM_UP_SECONDS);
    double[] rate = measure(answered, MEASURE_SECONDS);
    System.out.printf(
        Locale.ROOT,
        "%-17s %2d x %d B entries, %2d in flight: %,9.0f msg/s, %5.1f us CPU per message%n",
        name,
        entries,
        Node.ENTRY_BYTES,
        inFlight,
        rate[0],
        rate[1]);
    Node.get(leader.close());
    Node.get(follower.close());
  }

  /** Answers per second, and microseconds of the process's CPU per answer. */
  private static double[] measure(AtomicLong answered, long seconds)
      throws IOException, InterruptedException {
    OperatingSystemMXBean system =
        (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    long cpu = system.getProcessCpuTime();
    long before = answered.get();
    long started = System.nanoTime();
    TimeUnit.SECONDS.sleep(seconds);
    double count = answered.get() - before;
    double elapsed = (System.nanoTime() - started) / 1e9;
    return new double[] {count / elapsed, (system.getProcessCpuTime() - cpu) / 1e3 / count};
  }
}
