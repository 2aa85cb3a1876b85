package io.vertxraft.examples.endurance.group;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One peer connection through the {@link Network}. The caller and the kind of stream are read from
 * the plain-text greeting of the socket protocol.
 */
final class Relay {
  private static final int BUFFER_BYTES = 16 * 1024;
  private static final Pattern GREETING =
      Pattern.compile("(?s)raft-from=([^\n]+)\n.*raft-stream=(\\w+)\n");

  /** Starts a gRPC connection, whose compressed headers would hide the caller from a partition. */
  private static final String HTTP2_PREFACE = "PRI * HTTP/2";

  private final Network network;
  private final Socket caller;
  private final Socket callee = new Socket();
  private final String calleeId;
  private final StringBuilder head = new StringBuilder();
  private volatile String callerId;
  private volatile boolean carriesData;

  /** Work that ends when a socket is closed. */
  interface Task {
    void run() throws IOException, InterruptedException;
  }

  Relay(Network network, Socket caller, String calleeId) {
    this.network = network;
    this.caller = caller;
    this.calleeId = calleeId;
  }

  static void background(Task task, Runnable atEnd) {
    Thread thread =
        new Thread(
            () -> {
              try {
                task.run();
              } catch (IOException | InterruptedException expected) {
                // Killed members and healed partitions break connections all the time.
              } finally {
                atEnd.run();
              }
            },
            "endurance-network");
    thread.setDaemon(true);
    thread.start();
  }

  void start(int targetPort) {
    background(
        () -> {
          caller.setTcpNoDelay(true);
          callee.setTcpNoDelay(true);
          callee.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), targetPort));
          background(() -> copy(false), this::close);
          copy(true);
        },
        this::close);
  }

  private void copy(boolean toCallee) throws IOException, InterruptedException {
    Socket from = toCallee ? caller : callee;
    Socket to = toCallee ? callee : caller;
    byte[] buffer = new byte[BUFFER_BYTES];
    int bytes;
    while ((bytes = from.getInputStream().read(buffer)) >= 0) {
      if (toCallee && callerId == null) {
        identify(new String(buffer, 0, bytes, StandardCharsets.ISO_8859_1));
      }
      network.awaitPassage(this, toCallee ? calleeId : callerId, bytes);
      to.getOutputStream().write(buffer, 0, bytes);
    }
  }

  private void identify(String received) throws IOException {
    Matcher greeting = GREETING.matcher(head.append(received));
    if (greeting.find()) {
      carriesData = !greeting.group(2).equals("CONTROL");
      callerId = greeting.group(1);
    } else if (head.indexOf(HTTP2_PREFACE) == 0 || head.length() > BUFFER_BYTES) {
      // The member retries with the socket protocol.
      throw new IOException(
          String.format(Locale.ROOT, "the connection to %s has no greeting", calleeId));
    }
  }

  /** Returns whether a member is one end of this connection; false for null. */
  boolean involves(String id) {
    return id != null && (id.equals(calleeId) || id.equals(callerId));
  }

  /** Returns whether this connection carries log entries or snapshots. */
  boolean carriesData() {
    return carriesData;
  }

  void close() {
    for (Socket socket : List.of(caller, callee)) {
      try {
        socket.close();
      } catch (IOException expected) {
        // The connection is already broken.
      }
    }
    network.closed(this);
  }
}
