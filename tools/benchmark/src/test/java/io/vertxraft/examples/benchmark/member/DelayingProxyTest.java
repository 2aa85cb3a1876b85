package io.vertxraft.examples.benchmark.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.examples.harness.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A connection through the proxy. */
class DelayingProxyTest {
  private static final int ROUND_TRIP_MILLIS = 100;
  private static final int PATIENCE_MILLIS = 60_000;

  private ServerSocket target;
  private DelayingProxy proxy;
  private Socket caller;
  private Socket callee;

  @BeforeEach
  void connect() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    target = new ServerSocket(0, 1, loopback);
    target.setSoTimeout(PATIENCE_MILLIS);
    int port = FreePorts.next();
    proxy = new DelayingProxy(port, target.getLocalPort(), ROUND_TRIP_MILLIS);
    caller = new Socket(loopback, port);
    caller.setSoTimeout(PATIENCE_MILLIS);
    callee = target.accept();
    callee.setSoTimeout(PATIENCE_MILLIS);
  }

  @AfterEach
  void close() throws IOException {
    caller.close();
    callee.close();
    proxy.close();
    target.close();
  }

  @Test
  void aReplyNeverArrivesBeforeTheRoundTrip() throws IOException {
    long start = System.nanoTime();
    caller.getOutputStream().write(7);
    callee.getOutputStream().write(callee.getInputStream().read() + 1);
    assertThat(caller.getInputStream().read()).isEqualTo(8);
    // A lower bound holds however slow the machine is.
    assertThat(System.nanoTime() - start)
        .isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(ROUND_TRIP_MILLIS));
  }

  @Test
  void waitingBytesArriveInOrderBeforeTheEndOfTheStream() throws IOException {
    byte[] sent = new byte[1 << 20];
    new SplittableRandom(1).nextBytes(sent);
    caller.getOutputStream().write(sent);
    caller.close();
    assertThat(callee.getInputStream().readAllBytes()).isEqualTo(sent);
  }
}
