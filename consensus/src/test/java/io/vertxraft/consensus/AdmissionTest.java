package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.GROUP;
import static io.vertxraft.consensus.DrivenCore.originOf;
import static io.vertxraft.consensus.DrivenCore.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.consensus.Admission.Reason;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.RaftMessage;
import io.vertxraft.protocol.TimeoutNow;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AdmissionTest {
  private static final RaftMessage REQUEST = new TimeoutNow(1);
  private static final RaftMessage REPLY = PreVoteReply.wakeUp(1);

  private final RaftCore core = new DrivenCore().start(5, 1, Map.of(1L, voters(1, 2, 3))).core;

  private Reason screen(String from, Origin origin, RaftMessage message) {
    return core.admission().screen(from, origin, message, 0);
  }

  @Test
  void aNonMemberMayAskButNotReply() {
    assertThat(screen("n2", originOf("n2"), REPLY)).isNull();
    assertThat(screen("n9", new Origin(GROUP, 9), REQUEST)).isNull();
    assertThat(screen("n9", new Origin(GROUP, 9), REPLY)).isEqualTo(Reason.NOT_A_MEMBER);
  }

  @Test
  void anEmptyDirectoryUnderAMembersIdMayReplyButNotAsk() {
    assertThat(screen("n2", new Origin(0, 99), REPLY)).isNull();
    assertThat(screen("n2", new Origin(0, 99), REQUEST)).isEqualTo(Reason.OTHER_GROUP);
  }

  @Test
  void aMemberIgnoresItselfAndOnceFencedEveryone() {
    assertThat(screen("n1", originOf("n1"), REQUEST)).isEqualTo(Reason.OWN_ID);
    core.fence("a test", 0);
    assertThat(screen("n2", originOf("n2"), REQUEST)).isEqualTo(Reason.FENCED);
  }
}
