package io.vertxraft.consensus.compat;

import static io.vertxraft.consensus.compat.PeerCapability.CONFIGURATIONS;
import static io.vertxraft.consensus.compat.PeerCapability.READ_ONLY_MODE;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.HeartbeatReply;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PeerCapabilityTest {
  private static List<PeerCapability> announced(int features, int level) {
    int known = PeerCapability.levelOf(new HeartbeatReply(1, 0, 0, 0, features, 0, 0, level));
    return Stream.of(PeerCapability.values()).filter(each -> each.isIn(known)).toList();
  }

  @Test
  void theFlagsOfEarlierReleasesStandForTheirLevels() {
    assertThat(announced(0, 0)).isEmpty();
    assertThat(announced(HeartbeatReply.DISK_FULL, 0)).isEmpty();
    assertThat(announced(0b01, 0)).containsExactly(CONFIGURATIONS);
    assertThat(announced(0b11, 0)).containsExactly(CONFIGURATIONS, READ_ONLY_MODE);
  }

  @Test
  void aLevelIncludesEveryCapabilityUpToIt() {
    assertThat(announced(0b11, 1)).containsExactly(CONFIGURATIONS);
    assertThat(announced(0, Integer.MAX_VALUE)).containsExactly(PeerCapability.values());
  }

  @Test
  void thisReleaseAnnouncesEveryCapability() {
    assertThat(announced(PeerCapability.flags(0), PeerCapability.ANNOUNCED))
        .containsExactly(PeerCapability.values());
  }

  @Test
  void anInvalidLevelAnnouncesNothing() {
    assertThat(announced(0, -1)).isEmpty();
  }

  @Test
  void leadersOfEarlierReleasesStillGetTheirFlags() {
    assertThat(PeerCapability.flags(0)).isEqualTo(0b11);
    assertThat(PeerCapability.flags(1)).isEqualTo(0b11 | HeartbeatReply.UNSAVED);
  }
}
