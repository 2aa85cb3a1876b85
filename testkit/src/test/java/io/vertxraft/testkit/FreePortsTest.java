package io.vertxraft.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FreePortsTest {
  @Test
  void each_port_is_given_once_and_can_be_listened_on() throws IOException {
    int[] ports = IntStream.generate(FreePorts::next).limit(500).toArray();

    assertThat(ports).doesNotHaveDuplicates();
    try (ServerSocket socket = new ServerSocket(ports[0], 1, InetAddress.getLoopbackAddress())) {
      assertThat(socket.getLocalPort()).isEqualTo(ports[0]);
    }
  }

  /** The two classes share no memory, so they coordinate as two processes do. */
  @Test
  void another_allocator_never_gets_the_same_port() {
    List<Integer> others = io.vertxraft.tools.harness.FreePorts.find(600);

    assertThat(IntStream.generate(FreePorts::next).limit(600).boxed().toList())
        .doesNotContainAnyElementsOf(others);
  }
}
