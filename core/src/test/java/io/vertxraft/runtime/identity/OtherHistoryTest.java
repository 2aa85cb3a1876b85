package io.vertxraft.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.runtime.DirectoryGroup;
import io.vertxraft.runtime.NodeFixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The directory of n3 comes from a copy of the group that has committed more, and has compacted all
 * entries that could be compared.
 */
class OtherHistoryTest {
  private static final int COMMANDS = 3;

  private final DirectoryGroup group = started();

  private static DirectoryGroup started() {
    DirectoryGroup group = new DirectoryGroup("n1", "n2", "n3");
    group.options = options -> options.getSnapshots().setEntries(20).setRetainEntries(0);
    return group.startAll();
  }

  /** Both groups use the same terms, whose ids differ as in real processes. */
  private static void startOwnTerms(DirectoryGroup group, int seed) {
    group.directory("n1").scheduler.drawFrom(seed);
    group.await(group.node("n1").transferLeadership("n2"));
    group.until(() -> group.node("n2").core().isReady());
    group.await(group.node("n2").transferLeadership("n1"));
    group.until(() -> group.node("n1").core().isReady());
  }

  private static void work(DirectoryGroup group, int commands) {
    for (int i = 0; i < commands; i++) {
      group.increment("n1");
      group.advance(100);
    }
    group.crash("n3");
  }

  @BeforeEach
  void mountTheCopy() {
    DirectoryGroup copy = started();
    startOwnTerms(copy, 70);
    work(copy, 70);
    startOwnTerms(group, COMMANDS);
    work(group, COMMANDS);
    NodeFixture from = copy.directory("n3");
    NodeFixture to = group.directory("n3");
    assertThat(from.diskFirst).isGreaterThan(to.diskLast() + 10);
    to.disk.clear();
    to.disk.addAll(from.disk);
    to.diskFirst = from.diskFirst;
    to.diskPrevTerm = from.diskPrevTerm;
    to.snapshots.published.putAll(from.snapshots.published);
  }

  private void assertOnlyTheCopyFails() {
    group.advance(5_000);
    assertThat(group.status("n1").getFailure()).isNull();
    assertThat(group.status("n2").getFailure()).isNull();
    assertThat(group.status("n3").getFailure()).contains("two backups");
    assertThat(group.increment("n1")).isEqualTo(COMMANDS + 1);
  }

  @Test
  void theLeaderExposesIt() {
    group.start("n3");

    assertOnlyTheCopyFails();
  }

  @Test
  void anExposedMemberFollowsNoOtherLeader() {
    group.start("n3");

    group.await(group.node("n1").transferLeadership("n2"));

    assertOnlyTheCopyFails();
  }

  @Test
  void aPeerThatLookedOutdatedExposesItAsLeader() {
    group.drops = packet -> packet.from().equals("n1") && packet.to().equals("n3");
    group.start("n3");

    group.await(group.node("n1").transferLeadership("n2"));

    assertOnlyTheCopyFails();
  }

  @Test
  void aLeaderExposesItBeforeItsFirstCommit() {
    group.drops =
        packet ->
            packet.to().equals("n2")
                && packet.message() instanceof AppendEntriesReply
                && packet.from().equals("n1");
    Future<Void> unused = group.node("n1").transferLeadership("n2");
    group.until(() -> group.node("n2").core().isLeader());
    group.start("n3");
    group.advance(300);
    group.heal();

    assertOnlyTheCopyFails();
  }

  @Test
  void anIntactMemberFollowsAPeerThatHasCaughtUpUnnoticed() {
    DirectoryGroup intact = started();
    intact.crash("n2");
    work(intact, 70);
    intact.drops = packet -> packet.from().equals("n1");
    intact.start("n2", "n3");
    intact.drops = packet -> packet.from().equals("n1") && packet.to().equals("n3");
    intact.until(() -> intact.counter("n2").count == 70);

    intact.await(intact.node("n1").transferLeadership("n2"));

    intact.increment("n2");
    intact.until(() -> intact.counter("n3").count == 71);
    intact.advance(5_000);
    assertThat(intact.status("n3").getFailure()).isNull();
  }
}
