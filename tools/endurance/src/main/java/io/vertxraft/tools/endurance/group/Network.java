package io.vertxraft.tools.endurance.group;

import io.vertxraft.tools.harness.TcpProxy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * TCP proxies on loopback, one in front of each member, that partition members and hold back their
 * log and snapshot data. Needs no privileges. Thread-safe.
 */
public final class Network implements AutoCloseable {
  private static final Pattern GREETING =
      Pattern.compile("(?s)raft-from=([^\n]+)\n.*raft-stream=(\\w+)\n");
  private static final int GREETING_BYTES_MAX = 16 * 1024;

  /** Starts a gRPC connection, whose compressed headers would hide the caller from a partition. */
  private static final String HTTP2_PREFACE = "PRI * HTTP/2";

  private final List<TcpProxy> proxies = new ArrayList<>();
  private final List<PeerGate> gates = new ArrayList<>();

  /** Bytes of log and snapshot data that each throttled member may still receive. */
  private final Map<String, Long> budgets = new HashMap<>();

  private String isolated;

  Network() {}

  /** Accepts a member's peer connections at {@code port} and relays them to {@code targetPort}. */
  synchronized void proxy(String id, int port, int targetPort) throws IOException {
    proxies.add(new TcpProxy(port, targetPort).gates(connection -> open(connection, id)).start());
  }

  private synchronized PeerGate open(TcpProxy.Connection connection, String calleeId) {
    PeerGate gate = new PeerGate(connection, calleeId);
    gates.removeIf(old -> !old.connection.isOpen());
    gates.add(gate);
    return gate;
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
    List<PeerGate> blocked =
        gates.stream().filter(gate -> gate.connection.isOpen() && gate.isIsolated()).toList();
    blocked.forEach(gate -> gate.connection.close());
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

  @Override
  public synchronized void close() {
    proxies.forEach(TcpProxy::close);
  }

  /**
   * Reads the caller and the kind of stream from the plain-text greeting of the socket protocol.
   */
  private final class PeerGate implements TcpProxy.Gate {
    private final TcpProxy.Connection connection;
    private final String calleeId;
    private final StringBuilder head = new StringBuilder();
    private String callerId;
    private boolean carriesData;

    PeerGate(TcpProxy.Connection connection, String calleeId) {
      this.connection = connection;
      this.calleeId = calleeId;
    }

    @Override
    public void pass(boolean toTarget, byte[] data) throws IOException, InterruptedException {
      synchronized (Network.this) {
        if (toTarget && callerId == null) {
          identify(new String(data, StandardCharsets.ISO_8859_1));
        }
        String receiver = toTarget ? calleeId : callerId;
        while (data.length > 0 && (isIsolated() || isThrottled(receiver))) {
          Network.this.wait();
        }
        if (carriesData) {
          budgets.computeIfPresent(receiver, (id, budget) -> budget - data.length);
        }
      }
    }

    private void identify(String received) throws IOException {
      Matcher greeting = GREETING.matcher(head.append(received));
      if (greeting.find()) {
        carriesData = !greeting.group(2).equals("CONTROL");
        callerId = greeting.group(1);
      } else if (head.indexOf(HTTP2_PREFACE) == 0 || head.length() > GREETING_BYTES_MAX) {
        // The member retries with the socket protocol.
        throw new IOException("the connection to " + calleeId + " has no greeting");
      }
    }

    private boolean isIsolated() {
      return isolated != null && (isolated.equals(calleeId) || isolated.equals(callerId));
    }

    private boolean isThrottled(String receiver) {
      return carriesData && budgets.getOrDefault(receiver, 1L) <= 0;
    }
  }
}
