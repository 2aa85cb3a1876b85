package io.vertxraft.tools.endurance.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NetworkTest {
  private static final int ARRIVES_MS = 30_000;
  private static final int BLOCKED_MS = 100;

  private final Network network = new Network();
  private final List<Socket> sockets = new ArrayList<>();
  private ServerSocket member;
  private int proxyPort;

  /** Both ends of a connection to n1. */
  private record Connection(Socket caller, Socket callee) {
    void send() throws IOException {
      caller.getOutputStream().write(7);
    }

    int receive(int timeoutMs) throws IOException {
      callee.setSoTimeout(timeoutMs);
      return callee.getInputStream().read();
    }
  }

  @BeforeEach
  void listen() throws IOException {
    member = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    proxyPort = FreePorts.next();
    network.proxy("n1", proxyPort, member.getLocalPort());
  }

  @AfterEach
  void close() throws IOException {
    network.close();
    member.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private Connection connect(String from, String stream) throws IOException {
    byte[] greeting =
        String.format(Locale.ROOT, "raft-from=%s\nraft-to=n1\nraft-stream=%s\n", from, stream)
            .getBytes(StandardCharsets.US_ASCII);
    Socket caller = new Socket(InetAddress.getLoopbackAddress(), proxyPort);
    caller.getOutputStream().write(greeting);
    Socket callee = member.accept();
    sockets.addAll(List.of(caller, callee));
    assertThat(callee.getInputStream().readNBytes(greeting.length)).isEqualTo(greeting);
    return new Connection(caller, callee);
  }

  @Test
  void a_partition_blocks_only_the_isolated_caller_and_loses_its_data() throws IOException {
    Connection isolated = connect("n2", "CONTROL");
    Connection other = connect("n3", "CONTROL");

    network.isolate("n2");
    isolated.send();
    other.send();

    assertThat(other.receive(ARRIVES_MS)).isEqualTo(7);
    assertThatThrownBy(() -> isolated.receive(BLOCKED_MS))
        .isInstanceOf(SocketTimeoutException.class);
    assertThat(network.heal()).isEqualTo(1);
    assertThat(isolated.receive(ARRIVES_MS)).isEqualTo(-1);
  }

  @Test
  void a_throttle_delays_log_data_but_not_heartbeats() throws IOException {
    Connection bulk = connect("n2", "BULK");
    Connection control = connect("n2", "CONTROL");

    network.throttle("n1", 0);
    bulk.send();
    control.send();

    assertThat(control.receive(ARRIVES_MS)).isEqualTo(7);
    assertThatThrownBy(() -> bulk.receive(BLOCKED_MS)).isInstanceOf(SocketTimeoutException.class);
    network.throttle("n1", 1);
    assertThat(bulk.receive(ARRIVES_MS)).isEqualTo(7);
  }
}
