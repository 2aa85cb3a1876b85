package io.vertxraft.tools.benchmark.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.jgroups.JChannel;
import org.jgroups.protocols.Discovery;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.stack.IpAddress;
import org.jgroups.stack.ProtocolStack;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Inspects the channel without connecting it, so that a wrong configuration sends nothing. */
class JgroupsMemberTest {
  @TempDir Path directory;

  @Test
  void theChannelUsesLoopbackOnly() throws Exception {
    MemberSetup setup = new MemberSetup(0, List.of(7801, 7802, 7803), directory, 1, true);
    try (JChannel channel = JgroupsMember.channel(setup)) {
      ProtocolStack stack = channel.getProtocolStack();
      FD_SOCK2 detector = stack.findProtocol(FD_SOCK2.class);
      TCPPING discovery = stack.findProtocol(TCPPING.class);

      assertThat(stack.getTransport()).isInstanceOf(TCP.class);
      assertThat(stack.getTransport().getDiagnosticsHandler().isEnabled()).isFalse();
      assertThat(stack.getTransport().getBindAddress().getHostAddress()).isEqualTo("127.0.0.1");
      assertThat(detector.getBindAddress().getHostAddress()).isEqualTo("127.0.0.1");
      assertThat(stack.getProtocols())
          .filteredOn(Discovery.class::isInstance)
          .containsExactly(discovery);
      assertThat(discovery.getInitialHosts())
          .hasSize(3)
          .allMatch(host -> ((IpAddress) host).getIpAddress().isLoopbackAddress());
    }
  }
}
