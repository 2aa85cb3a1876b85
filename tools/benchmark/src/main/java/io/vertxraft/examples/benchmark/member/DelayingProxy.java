package io.vertxraft.examples.benchmark.member;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/**
 * A TCP proxy on loopback that adds half a round trip in each direction. It keeps reading while
 * earlier bytes wait, so the delay does not limit the bandwidth.
 */
final class DelayingProxy implements AutoCloseable {
  private static final int READ_BYTES = 64 * 1024;

  /** Per connection and direction; more than 2 GB/s at a round trip of 30 ms. */
  private static final int WAITING_BYTES_MAX = 32 * 1024 * 1024;

  /** Bytes on their way; an empty chunk marks the end of the stream. */
  private record Chunk(ByteBuffer bytes, long dueNanos) {}

  private final InetAddress loopback = InetAddress.getLoopbackAddress();
  private final ServerSocket listener;
  private final int targetPort;
  private final long oneWayNanos;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();

  DelayingProxy(int port, int targetPort, int roundTripMillis) throws IOException {
    this.targetPort = targetPort;
    this.oneWayNanos = roundTripMillis * 1_000_000L / 2;
    this.listener = new ServerSocket(port, 0, loopback);
    daemon(this::accept);
  }

  private void accept() {
    while (!listener.isClosed()) {
      Socket target = new Socket();
      Socket caller = null;
      try {
        caller = listener.accept();
        open.add(caller);
        open.add(target);
        caller.setTcpNoDelay(true);
        target.setTcpNoDelay(true);
        target.connect(new InetSocketAddress(loopback, targetPort));
        new Direction(caller, target).start();
        new Direction(target, caller).start();
      } catch (IOException unreachable) {
        // The member has not started yet, or the proxy is closed.
        disconnect(target);
        if (caller != null) {
          disconnect(caller);
        }
      }
    }
  }

  /** One direction of a connection. Its end closes both, once the waiting bytes have arrived. */
  private final class Direction {
    private final Socket from;
    private final Socket to;
    private final BlockingQueue<Chunk> waiting = new LinkedBlockingQueue<>();
    private final Semaphore capacity = new Semaphore(WAITING_BYTES_MAX);

    Direction(Socket from, Socket to) {
      this.from = from;
      this.to = to;
    }

    void start() {
      daemon(this::read);
      daemon(this::write);
    }

    private void read() {
      byte[] buffer = new byte[READ_BYTES];
      try {
        InputStream in = from.getInputStream();
        for (int bytes = in.read(buffer); bytes > 0; bytes = in.read(buffer)) {
          capacity.acquireUninterruptibly(bytes);
          delay(Arrays.copyOf(buffer, bytes));
        }
      } catch (IOException expected) {
        // A reset ends the stream like a close.
      }
      delay(new byte[0]);
    }

    private void delay(byte[] bytes) {
      waiting.add(new Chunk(ByteBuffer.wrap(bytes), System.nanoTime() + oneWayNanos));
    }

    private void write() {
      try {
        OutputStream out = to.getOutputStream();
        for (byte[] bytes = nextDue(); bytes.length > 0; bytes = nextDue()) {
          out.write(bytes);
          capacity.release(bytes.length);
        }
      } catch (IOException | InterruptedException expected) {
        // The receiver has ended.
      }
      disconnect(from);
      disconnect(to);
      // The reader may be waiting for capacity.
      capacity.release(WAITING_BYTES_MAX);
    }

    private byte[] nextDue() throws InterruptedException {
      Chunk chunk = waiting.take();
      for (long nanos; (nanos = chunk.dueNanos() - System.nanoTime()) > 0; ) {
        LockSupport.parkNanos(nanos);
      }
      return chunk.bytes().array();
    }
  }

  @Override
  public void close() {
    closeQuietly(listener);
    open.forEach(this::disconnect);
  }

  private void disconnect(Socket socket) {
    open.remove(socket);
    closeQuietly(socket);
  }

  private static void closeQuietly(Closeable socket) {
    try {
      socket.close();
    } catch (IOException expected) {
      // The connection is already broken.
    }
  }

  private void daemon(Runnable work) {
    Thread thread = new Thread(work, "delay to " + targetPort);
    thread.setDaemon(true);
    thread.start();
  }
}
