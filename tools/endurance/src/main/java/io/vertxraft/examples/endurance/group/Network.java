package io.vertxraft.examples.endurance.group;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * TCP proxies on loopback, one in front of each member, that partition members and hold back their
 * log and snapshot data. Needs no privileges. Thread-safe.
 */
public final class Network implements AutoCloseable {
  private final List<ServerSocket> listeners = new ArrayList<>();
  private final Set<Relay> relays = new HashSet<>();

  /** Bytes of log and snapshot data that each throttled member may still receive. */
  private final Map<String, Long> budgets = new HashMap<>();

  private String isolated;

  Network() {}

  /** Accepts a member's peer connections at {@code port} and relays them to {@code targetPort}. */
  synchronized void proxy(String id, int port, int targetPort) throws IOException {
    ServerSocket listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
    listeners.add(listener);
    Relay.background(
        () -> {
          while (true) {
            open(listener.accept(), id, targetPort);
          }
        },
        () -> {});
  }

  private synchronized void open(Socket caller, String id, int targetPort) {
    Relay relay = new Relay(this, caller, id);
    relays.add(relay);
    relay.start(targetPort);
  }

  /** Silently stops all peer traffic from and to a member. Its clients still reach it. */
  public synchronized void isolate(String id) {
    isolated = id;
  }

  /**
   * Ends the partition and resets the connections that it blocked, so that their data is lost.
   *
   * @return how many connections it blocked
   */
  public synchronized int heal() {
    List<Relay> blocked = relays.stream().filter(relay -> relay.involves(isolated)).toList();
    blocked.forEach(Relay::close);
    isolated = null;
    return blocked.size();
  }

  /**
   * Lets a member receive at most {@code bytes} more of log and snapshot data. Heartbeats and votes
   * use connections of their own and still pass.
   */
  public synchronized void throttle(String id, long bytes) {
    budgets.put(id, bytes);
    notifyAll();
  }

  /** Removes the limit of {@link #throttle}. */
  public synchronized void unthrottle(String id) {
    budgets.remove(id);
    notifyAll();
  }

  /** Blocks until a relay may deliver data to {@code receiver}, or is closed. */
  synchronized void awaitPassage(Relay relay, String receiver, int bytes)
      throws InterruptedException {
    while (relays.contains(relay) && isBlocked(relay, receiver)) {
      wait();
    }
    if (relay.carriesData()) {
      budgets.computeIfPresent(receiver, (id, budget) -> budget - bytes);
    }
  }

  private boolean isBlocked(Relay relay, String receiver) {
    return relay.involves(isolated)
        || (relay.carriesData() && budgets.getOrDefault(receiver, 1L) <= 0);
  }

  synchronized void closed(Relay relay) {
    relays.remove(relay);
    notifyAll();
  }

  @Override
  public synchronized void close() throws IOException {
    for (ServerSocket listener : listeners) {
      listener.close();
    }
    List.copyOf(relays).forEach(Relay::close);
  }
}
