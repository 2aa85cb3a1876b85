package io.vertxraft.tools.harness;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Allocates loopback ports for servers that start later or restart. The ports lie below the
 * ephemeral range, so an outgoing connection cannot take one while its server is down.
 *
 * <p>Concurrent processes, also of different users, never get the same port, because each reserves
 * blocks of ports by holding a socket. Within a process, ports are reused only after about 4,000
 * calls or when other processes hold all remaining blocks, oldest first. Thread-safe.
 */
public final class FreePorts {
  private static final int FIRST = 15_000;

  /** Ephemeral ports start at 32,768 on Linux and at 49,152 on macOS and Windows. */
  private static final int END = 32_768;

  /** Must equal the block size of the testkit's FreePorts. */
  private static final int BLOCK_SIZE = 32;

  private static final int BLOCKS = (END - FIRST) / BLOCK_SIZE;

  /** Leaves three quarters of the range to other processes. */
  private static final int RESERVED_MAX = 128;

  /** Each socket listens on the first port of a block, and so reserves it until the JVM exits. */
  private static final List<ServerSocket> RESERVED = new ArrayList<>();

  private static final Deque<Integer> UNUSED = new ArrayDeque<>();

  /** The ports that were tried, oldest first. */
  private static final Deque<Integer> USED = new ArrayDeque<>();

  private FreePorts() {}

  /**
   * Returns a loopback port on which nothing listens.
   *
   * @throws IllegalStateException if no port is free
   */
  public static synchronized int next() {
    for (int attempt = 0; attempt < RESERVED_MAX * BLOCK_SIZE; attempt++) {
      if (UNUSED.isEmpty() && RESERVED.size() < RESERVED_MAX) {
        reserveBlock();
      }
      Integer port = UNUSED.isEmpty() ? USED.poll() : UNUSED.poll();
      if (port == null) {
        break;
      }
      USED.add(port);
      if (isFree(port)) {
        return port;
      }
    }
    throw new IllegalStateException(
        "no loopback port from "
            + FIRST
            + " to "
            + (END - 1)
            + " is free; check that the loopback interface is up");
  }

  /** Returns {@code count} different ports. */
  public static List<Integer> find(int count) {
    return Stream.generate(FreePorts::next).limit(count).toList();
  }

  private static void reserveBlock() {
    // A random start avoids the ports that an earlier process has just left.
    int start = ThreadLocalRandom.current().nextInt(BLOCKS);
    for (int i = 0; i < BLOCKS && UNUSED.isEmpty(); i++) {
      int first = FIRST + (start + i) % BLOCKS * BLOCK_SIZE;
      try {
        RESERVED.add(listen(first));
        IntStream.range(first + 1, first + BLOCK_SIZE).forEach(UNUSED::add);
      } catch (IOException inUse) {
        // The block is reserved already.
      }
    }
  }

  /** Returns whether a server can listen on this loopback port now. */
  public static boolean isFree(int port) {
    try (ServerSocket socket = listen(port)) {
      return socket.isBound();
    } catch (IOException inUse) {
      return false;
    }
  }

  private static ServerSocket listen(int port) throws IOException {
    return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
  }
}
