package io.vertxraft.tools.harness;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Relays TCP connections, and can delay, throttle, hold back or cut them. The end of either
 * direction closes a connection, after the bytes before it have arrived. Configure the proxy before
 * {@link #start}; it is then thread-safe.
 */
public final class TcpProxy implements AutoCloseable {
  private static final int READ_BYTES = 64 * 1024;

  /** Per connection and direction; more than 2 GB/s at a round trip of 30 ms. */
  private static final int DELAYED_BYTES_MAX = 32 * 1024 * 1024;

  private static final byte[] NO_DATA = {};

  private final InetSocketAddress address;
  private final InetSocketAddress target;
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
  private final AtomicLong bytesToTarget = new AtomicLong();
  private final AtomicLong bytesFromTarget = new AtomicLong();
  private ServerSocket listener;
  private long oneWayNanos;
  private long bytesPerSecondMax = Long.MAX_VALUE;
  private Function<Connection, Gate> gates = connection -> (toTarget, data) -> {};
  private volatile boolean cut;
  private volatile Connection newest;

  /** Decides when the traffic of one connection passes. Each direction has its own thread. */
  @FunctionalInterface
  public interface Gate {
    /**
     * Blocks while the data must be held back.
     *
     * @param data empty for the TCP handshake, which needs both directions, and for the end of a
     *     stream
     * @throws IOException to close the connection
     * @throws InterruptedException if the connection is closed meanwhile
     */
    void pass(boolean toTarget, byte[] data) throws IOException, InterruptedException;
  }

  /** Bytes in flight; an empty chunk marks the end of the stream. */
  private record Chunk(ByteBuffer bytes, long dueNanos) {}

  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  /** Describes a proxy that listens at {@code address}. */
  public TcpProxy(InetSocketAddress address, InetSocketAddress target) {
    this.address = address;
    this.target = target;
  }

  /** Describes a proxy between two loopback ports. With {@code port} 0 it picks a free one. */
  public TcpProxy(int port, int targetPort) {
    this(new InetSocketAddress("127.0.0.1", port), new InetSocketAddress("127.0.0.1", targetPort));
  }

  /** Adds half of a round trip in each direction, without limiting the bandwidth. */
  public TcpProxy roundTrip(Duration roundTrip) {
    oneWayNanos = roundTrip.toNanos() / 2;
    return this;
  }

  /** Limits the bandwidth of each connection and direction. */
  public TcpProxy bytesPerSecondMax(long bytes) {
    bytesPerSecondMax = bytes;
    return this;
  }

  /** Gives each new connection a gate. */
  public TcpProxy gates(Function<Connection, Gate> factory) {
    gates = factory;
    return this;
  }

  /** Starts to listen. */
  public TcpProxy start() throws IOException {
    listener = new ServerSocket(address.getPort(), 0, address.getAddress());
    daemon(this::accept, () -> {}).start();
    return this;
  }

  /** Returns the port on which the proxy listens. */
  public int port() {
    return listener.getLocalPort();
  }

  /** Returns the bytes relayed to the target so far. */
  public long bytesToTarget() {
    return bytesToTarget.get();
  }

  /** Returns the bytes relayed from the target so far. */
  public long bytesFromTarget() {
    return bytesFromTarget.get();
  }

  /** Closes all connections, which loses their data in flight, and new ones until {@link #heal}. */
  public void cut() {
    cut = true;
    connections.forEach(Connection::close);
  }

  /** Closes the connection that was accepted last. */
  public void cutNewest() {
    newest.close();
  }

  /** Ends a {@link #cut}. */
  public void heal() {
    cut = false;
  }

  /** Closes all connections and refuses new ones, as the host of a dead process does. */
  @Override
  public void close() {
    closeQuietly(listener);
    cut();
  }

  private void accept() throws IOException {
    while (true) {
      Connection connection = new Connection(listener.accept());
      // Added first, so that a concurrent cut cannot miss it.
      connections.add(connection);
      newest = connection;
      if (cut) {
        connection.close();
      } else {
        connection.start(gates.apply(connection));
      }
    }
  }

  /** A caller's connection and the one that the proxy opens for it. */
  public final class Connection {
    private final Socket caller;
    private final Socket callee = new Socket();
    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();

    private Connection(Socket caller) {
      this.caller = caller;
    }

    /** Returns the port from which the caller has connected. */
    public int callerPort() {
      return caller.getPort();
    }

    /** Returns whether the connection still exists. */
    public boolean isOpen() {
      return connections.contains(this);
    }

    /** Closes both sides, and drops the data that is delayed or held back. */
    public void close() {
      connections.remove(this);
      closeQuietly(caller);
      closeQuietly(callee);
      threads.forEach(Thread::interrupt);
    }

    private void start(Gate gate) {
      fork(
          () -> {
            gate.pass(true, NO_DATA);
            gate.pass(false, NO_DATA);
            caller.setTcpNoDelay(true);
            callee.setTcpNoDelay(true);
            callee.connect(target);
            fork(() -> copy(gate, false));
            copy(gate, true);
          });
    }

    private void copy(Gate gate, boolean toTarget) throws IOException, InterruptedException {
      InputStream in = (toTarget ? caller : callee).getInputStream();
      BlockingQueue<Chunk> delayed = new LinkedBlockingQueue<>();
      Semaphore capacity = new Semaphore(DELAYED_BYTES_MAX);
      if (oneWayNanos > 0) {
        fork(() -> deliver(delayed, capacity, toTarget));
      }
      byte[] buffer = new byte[READ_BYTES];
      byte[] data;
      do {
        data = read(in, buffer);
        gate.pass(toTarget, data);
        if (oneWayNanos > 0) {
          capacity.acquire(data.length);
          delayed.add(new Chunk(ByteBuffer.wrap(data), System.nanoTime() + oneWayNanos));
        } else {
          write(data, toTarget);
        }
      } while (data.length > 0);
      // The end of this thread closes the connection, so the delayed bytes must arrive first.
      capacity.acquire(DELAYED_BYTES_MAX);
    }

    private void deliver(BlockingQueue<Chunk> delayed, Semaphore capacity, boolean toTarget)
        throws IOException, InterruptedException {
      for (Chunk chunk = delayed.take(); chunk.bytes().hasRemaining(); chunk = delayed.take()) {
        parkUntil(chunk.dueNanos());
        write(chunk.bytes().array(), toTarget);
        capacity.release(chunk.bytes().capacity());
      }
    }

    private void write(byte[] data, boolean toTarget) throws IOException, InterruptedException {
      (toTarget ? bytesToTarget : bytesFromTarget).addAndGet(data.length);
      (toTarget ? callee : caller).getOutputStream().write(data);
      parkUntil(System.nanoTime() + data.length * 1_000_000_000L / bytesPerSecondMax);
    }

    private void fork(Task task) {
      Thread thread =
          daemon(
              () -> {
                // A close before this point has not interrupted the thread.
                if (isOpen()) {
                  task.run();
                }
              },
              this::close);
      threads.add(thread);
      thread.start();
    }
  }

  /** Returns no data at the end of the stream, and after a reset. */
  private static byte[] read(InputStream in, byte[] buffer) {
    try {
      return Arrays.copyOf(buffer, Math.max(0, in.read(buffer)));
    } catch (IOException reset) {
      return NO_DATA;
    }
  }

  /** Unlike a sleep, this is not rounded to milliseconds. */
  private static void parkUntil(long dueNanos) throws InterruptedException {
    while (dueNanos - System.nanoTime() > 0) {
      LockSupport.parkNanos(dueNanos - System.nanoTime());
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
  }

  private Thread daemon(Task task, Runnable atEnd) {
    Thread thread =
        new Thread(
            () -> {
              try {
                task.run();
              } catch (IOException | InterruptedException expected) {
                // The target has not started yet, a process was killed, or the proxy is closed.
              } finally {
                atEnd.run();
              }
            },
            "proxy-to-" + target.getPort());
    thread.setDaemon(true);
    return thread;
  }

  private static void closeQuietly(Closeable socket) {
    try {
      socket.close();
    } catch (IOException expected) {
      // The connection is already broken.
    }
  }
}
