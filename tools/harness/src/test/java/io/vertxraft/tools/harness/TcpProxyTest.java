package io.vertxraft.tools.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Times are checked only against lower bounds, which hold however slow the machine is. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TcpProxyTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final List<Socket> sockets = new ArrayList<>();
  private ServerSocket target;
  private TcpProxy proxy;

  @BeforeEach
  void listen() throws IOException {
    target = new ServerSocket(0, 0, LOOPBACK);
    proxy = new TcpProxy(0, target.getLocalPort());
  }

  @AfterEach
  void close() throws IOException {
    proxy.close();
    target.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private Socket call() throws IOException {
    return closedLater(new Socket(LOOPBACK, proxy.port()));
  }

  private Socket accept() throws IOException {
    return closedLater(target.accept());
  }

  private Socket closedLater(Socket socket) {
    sockets.add(socket);
    return socket;
  }

  @Test
  void a_reply_never_arrives_before_the_round_trip() throws IOException {
    proxy.roundTrip(Duration.ofMillis(100)).start();
    Socket caller = call();
    Socket callee = accept();

    long start = System.nanoTime();
    caller.getOutputStream().write(7);
    callee.getOutputStream().write(callee.getInputStream().read() + 1);

    assertThat(caller.getInputStream().read()).isEqualTo(8);
    assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(100_000_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void bytes_are_counted_and_arrive_in_order_before_the_end(int roundTripMs) throws IOException {
    proxy.roundTrip(Duration.ofMillis(roundTripMs)).start();
    byte[] sent = new byte[100_000];
    new SplittableRandom(1).nextBytes(sent);
    Socket caller = call();
    Socket callee = accept();

    caller.getOutputStream().write(sent);
    caller.close();

    assertThat(callee.getInputStream().readAllBytes()).isEqualTo(sent);
    assertThat(proxy.bytesToTarget()).isEqualTo(sent.length);
    assertThat(proxy.bytesFromTarget()).isZero();
  }

  @Test
  void a_transfer_takes_as_long_as_the_bandwidth_requires() throws IOException {
    proxy.bytesPerSecondMax(10_000).start();
    Socket caller = call();
    Socket callee = accept();

    long start = System.nanoTime();
    callee.getOutputStream().write(new byte[2_000]);
    callee.close();

    assertThat(caller.getInputStream().readAllBytes()).hasSize(2_000);
    assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(199_000_000);
  }

  @Test
  void a_cut_closes_old_and_new_connections_until_it_heals() throws IOException {
    proxy.start();
    Socket before = call();
    accept().getOutputStream().write(1);
    assertThat(before.getInputStream().read()).isEqualTo(1);

    proxy.cut();
    assertThat(before.getInputStream().read()).isEqualTo(-1);
    assertThat(call().getInputStream().read()).isEqualTo(-1);

    proxy.heal();
    call().getOutputStream().write(7);
    assertThat(accept().getInputStream().read()).isEqualTo(7);
  }

  @Test
  void closing_a_connection_drops_the_data_that_its_gate_holds_back() throws Exception {
    BlockingQueue<TcpProxy.Connection> blocked = new LinkedBlockingQueue<>();
    CountDownLatch released = new CountDownLatch(1);
    proxy
        .gates(
            connection ->
                (toTarget, data) -> {
                  if (data.length > 0) {
                    blocked.add(connection);
                    try {
                      new CountDownLatch(1).await();
                    } finally {
                      released.countDown();
                    }
                  }
                })
        .start();
    Socket caller = call();
    Socket callee = accept();
    caller.getOutputStream().write(7);
    TcpProxy.Connection connection = blocked.take();

    connection.close();

    released.await();
    assertThat(connection.callerPort()).isEqualTo(caller.getLocalPort());
    assertThat(connection.isOpen()).isFalse();
    assertThat(callee.getInputStream().read()).isEqualTo(-1);
  }
}
