package io.vertxraft.examples.harness;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Allocates loopback ports for servers that start later or restart. The ports lie below the
 * ephemeral range, so an outgoing connection cannot take one while its server is down. Each port is
 * returned once per JVM. Thread-safe.
 */
public final class FreePorts {
  private static final int FIRST = 15_000;

  /** Ephemeral ports start at 32,768 on Linux and at 49,152 on macOS and Windows. */
  private static final int COUNT = 32_768 - FIRST;

  private static final BitSet ALLOCATED = new BitSet();

  private FreePorts() {}

  /**
   * Returns a port on which nothing listens.
   *
   * @throws IllegalStateException if no port is left
   */
  public static synchronized int next() {
    int offset = ThreadLocalRandom.current().nextInt(COUNT);
    for (int i = 0; i < COUNT; i++) {
      int port = FIRST + (offset + i) % COUNT;
      if (!ALLOCATED.get(port) && canBind(port)) {
        ALLOCATED.set(port);
        return port;
      }
    }
    throw new IllegalStateException(
        "no loopback port from "
            + FIRST
            + " to "
            + (FIRST + COUNT - 1)
            + " can be bound; check that the loopback interface is up");
  }

  /** Returns {@code count} different ports. */
  public static List<Integer> find(int count) {
    return Stream.generate(FreePorts::next).limit(count).toList();
  }

  private static boolean canBind(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException inUse) {
      return false;
    }
  }
}
