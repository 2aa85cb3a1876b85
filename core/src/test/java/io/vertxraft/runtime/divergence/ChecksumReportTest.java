package io.vertxraft.runtime.divergence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

import io.vertxraft.NodeState;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaChecksum;
import io.vertxraft.ReplicaVerdict;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChecksumReportTest {
  private static final String GOLDEN =
      "01"
          + "0000000752554e4e494e47"
          + "00000006414752454553"
          + "00000001"
          + "000000026e31"
          + "0000000000000009"
          + "00000002"
          + "0000000000000004"
          + "0000000161"
          + "0000000162"
          + "ffffffff";

  private final RaftStatus status =
      new RaftStatus()
          .setState(NodeState.RUNNING)
          .setReplicaVerdict(ReplicaVerdict.AGREES)
          .setChecksums(
              List.of(
                  new ReplicaChecksum()
                      .setNodeId("n1")
                      .setIndex(9)
                      .setApplicationVersion(2)
                      .setRepliesAfterIndex(4)
                      .setReplies("a")
                      .setOutcomes("b")));

  private void assertReads(byte[] reply) {
    assertThat(ChecksumReport.decode(reply).toJson()).isEqualTo(status.toJson());
  }

  @Test
  void theFormatIsStableAndMayBeExtended() {
    assertThat(HexFormat.of().formatHex(ChecksumReport.encode(status))).isEqualTo(GOLDEN);
    assertReads(HexFormat.of().parseHex(GOLDEN));
    assertReads(HexFormat.of().parseHex(GOLDEN + "abcd"));
  }

  @Test
  void aMemberThatIsStartingHasNoVerdict() {
    status.setState(NodeState.STARTING).setReplicaVerdict(null).setChecksums(List.of());
    assertReads(ChecksumReport.encode(status));
  }

  @Test
  void aTruncatedReportIsRefused() {
    byte[] whole = ChecksumReport.encode(status);
    for (int length = 0; length < whole.length; length++) {
      byte[] cut = Arrays.copyOf(whole, length);
      assertThatRuntimeException().isThrownBy(() -> ChecksumReport.decode(cut));
    }
  }
}
