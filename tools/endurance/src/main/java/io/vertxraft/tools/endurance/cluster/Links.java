package io.vertxraft.tools.endurance.cluster;

import io.vertxraft.tools.harness.TcpProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * TCP proxies that can cut one process off. Servers listen on {@link #PRIVATE_HOST} and advertise
 * the same port on {@link #PUBLIC_HOST}, so every connection passes a proxy. The caller is found
 * through Linux's {@code /proc}, whatever the protocol. A cut is silent: data and the end of a
 * stream are held back, and arrive when it heals. Thread-safe.
 */
public final class Links implements AutoCloseable {
  /** Where servers listen. */
  public static final String PRIVATE_HOST = "127.0.0.1";

  /** Where their proxies listen. */
  public static final String PUBLIC_HOST = "127.0.0.2";

  private final Map<Integer, TcpProxy> proxies = new ConcurrentHashMap<>();
  private volatile Cut cut;

  /** The traffic that a cut stops, seen from the process that is cut off. */
  public enum Direction {
    BOTH,
    OUTGOING,
    INCOMING
  }

  /** A connection by its two ports. */
  private record Ends(int local, int remote) {}

  /** A cut, with the connections that its process had at the time {@code at}. */
  private record Cut(long pid, List<Integer> ports, Direction direction, long at, Set<Ends> open) {}

  /** Relays no port yet. */
  public Links() {}

  /** Starts to relay a port. */
  public void open(int port) throws IOException {
    TcpProxy proxy =
        new TcpProxy(
            new InetSocketAddress(PUBLIC_HOST, port), new InetSocketAddress(PRIVATE_HOST, port));
    proxies.put(
        port, proxy.gates(connection -> new CutGate(connection.callerPort(), port)).start());
  }

  /** Stops relaying a port. */
  void close(int port) {
    TcpProxy proxy = proxies.remove(port);
    if (proxy != null) {
      proxy.close();
    }
  }

  /** Cuts the connections that a process has opened or opens, and those to its ports. */
  public void cut(long pid, List<Integer> ports, Direction direction) {
    cut = new Cut(pid, List.copyOf(ports), direction, System.nanoTime(), connectionsOf(pid));
  }

  /** Ends the cut. */
  public synchronized void heal() {
    cut = null;
    notifyAll();
  }

  private synchronized void awaitEnd(Cut current) throws InterruptedException {
    while (current.equals(cut)) {
      wait();
    }
  }

  @Override
  public void close() {
    proxies.values().forEach(TcpProxy::close);
  }

  private final class CutGate implements TcpProxy.Gate {
    private final int callerPort;
    private final int port;
    private final long acceptedAt = System.nanoTime();
    private final Map<Long, Boolean> isOpenedBy = new ConcurrentHashMap<>();

    CutGate(int callerPort, int port) {
      this.callerPort = callerPort;
      this.port = port;
    }

    @Override
    public void pass(boolean toTarget, byte[] data) throws InterruptedException {
      Cut current = cut;
      if (current == null) {
        return;
      }
      boolean isCallee = current.ports().contains(port);
      boolean isCaller = isOpenedBy.computeIfAbsent(current.pid(), pid -> isCaller(current));
      Direction direction = isCallee == toTarget ? Direction.INCOMING : Direction.OUTGOING;
      if (isCallee != isCaller
          && (current.direction() == Direction.BOTH || current.direction() == direction)) {
        awaitEnd(current);
      }
    }

    private boolean isCaller(Cut current) {
      // Reading /proc for every established connection would stall the other processes' links.
      Set<Ends> open = acceptedAt < current.at() ? current.open() : connectionsOf(current.pid());
      return open.contains(new Ends(callerPort, port));
    }
  }

  private static Set<Ends> connectionsOf(long pid) {
    try {
      Set<String> sockets = socketsOf(pid);
      Set<Ends> connections = new HashSet<>();
      for (String table : List.of("tcp6", "tcp")) {
        Path file = Path.of("/proc/net", table);
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
          // The columns are: slot, local address, remote address, six others, inode.
          String[] columns = line.strip().split(" +", -1);
          // A closed socket has no owner. It is the last word of a caller that gave up.
          if (columns[9].equals("0") || sockets.contains("socket:[" + columns[9] + "]")) {
            connections.add(new Ends(portOf(columns[1]), portOf(columns[2])));
          }
        }
      }
      return connections;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int portOf(String address) {
    return Integer.parseInt(address.substring(address.indexOf(':') + 1), 16);
  }

  private static Set<String> socketsOf(long pid) throws IOException {
    Set<String> targets = new HashSet<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of("/proc/" + pid + "/fd"))) {
      for (Path file : files) {
        try {
          targets.add(Files.readSymbolicLink(file).toString());
        } catch (IOException expected) {
          // The descriptor has just been closed.
        }
      }
    }
    return targets;
  }
}
