package io.vertxraft.tools.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Only the text is checked: nothing listens on these ports. */
class PeerManagerTest {
  private static final PeerManager.Addresses ADDRESSES =
      new PeerManager.Addresses("127.0.0.2", 2, List.of(1, 2));

  @Test
  void hazelcast_discovers_only_the_listed_members() throws IOException {
    String defaults = "<map/><network>\n<multicast enabled=\"true\"/>\n</network>";

    assertThat(PeerManager.HAZELCAST.configure(defaults, ADDRESSES))
        .startsWith("<map/><network><public-address>127.0.0.2:2<")
        .contains("<members>127.0.0.2:1,127.0.0.2:2<", "<interface>127.0.0.1<")
        .doesNotContain("<multicast enabled=\"true\"");
  }

  @Test
  void jgroups_binds_to_loopback_and_has_no_diagnostics() throws IOException {
    String defaults = "<TCP bind_addr=\"site_local\" kept=\"1\"/><TCPPING a=\"b\"/><FD_SOCK2/>";

    assertThat(PeerManager.INFINISPAN.configure(defaults, ADDRESSES))
        .contains("<TCP bind_addr=\"127.0.0.1\"", "<FD_SOCK2 bind_addr=\"127.0.0.1\"")
        .contains("diag.enabled=\"false\"", "kept=\"1\"", "\"127.0.0.2[1],127.0.0.2[2]\"")
        .doesNotContain("site_local");
  }

  @Test
  void defaults_with_another_kind_of_discovery_are_refused() {
    assertThatIOException()
        .isThrownBy(() -> PeerManager.INFINISPAN.configure("<TCP /><MPING/><FD_SOCK2/>", ADDRESSES))
        .withMessageContaining("has no <TCPPING");
  }
}
