package io.vertxraft.tools.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FreePortsTest {
  @Test
  void ports_are_distinct_and_not_ephemeral() {
    assertThat(FreePorts.find(1_000)).doesNotHaveDuplicates().allMatch(port -> port < 32_768);
  }

  @Test
  void a_long_run_reuses_ports_except_those_in_use() throws IOException {
    int busy = FreePorts.next();
    try (ServerSocket server = new ServerSocket(busy, 1, InetAddress.getLoopbackAddress())) {
      Set<Integer> distinct = new HashSet<>(FreePorts.find(9_000));

      assertThat(distinct).hasSizeLessThan(4_096).doesNotContain(server.getLocalPort());
    }
  }
}
