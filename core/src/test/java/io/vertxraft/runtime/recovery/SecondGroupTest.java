package io.vertxraft.runtime.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.MembershipChange;
import io.vertxraft.RaftAlarm;
import io.vertxraft.runtime.DirectoryGroup;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The only initial member of a grown group loses its disk, and bootstraps while partitioned. */
class SecondGroupTest {
  private final DirectoryGroup group = new DirectoryGroup("n1");

  @BeforeEach
  void bootstrapASecondGroupThatRaisesItsVersion() {
    group.stateMachines = counter -> counter.version = 1;
    group.startAll().start("n2", "n3");
    MembershipChange growth =
        new MembershipChange().add(DirectoryGroup.member("n2")).add(DirectoryGroup.member("n3"));
    group.await(group.node("n1").changeMembership(growth));
    group.increment("n1");
    group.partition("n1");
    group.loseDisk("n1");
    group.start("n1");
    group.until(() -> group.leaders().size() == 2 && group.directory("n1").diskLast() == 2);
  }

  /** The node knows no other member, so it follows none until its options list them. */
  private void rejoinOnceListed() {
    group.until(() -> group.alarms("n1").contains(RaftAlarm.NO_LEADER));
    assertThat(group.directory("n1").disk).isEmpty();

    group.crash("n1");
    group.options =
        options ->
            options.setMembers(Stream.of("n1", "n2", "n3").map(DirectoryGroup::member).toList());
    group.start("n1");
    group.until(() -> group.counter("n1").count == 1);
  }

  @Test
  void itRejoinsIfItHasAcceptedNoCommand() {
    group.heal();

    rejoinOnceListed();

    assertThat(group.alarms("n1")).doesNotContain(RaftAlarm.SECOND_GROUP);
  }

  @Test
  void itRejoinsAfterACrashThatFollowsTheClaim() {
    group.crash("n1");
    group.directory("n1").metadata.put("claimedBy", group.directory("n2").groupIdentity);

    group.start("n1");

    assertThat(group.directory("n1").disk).isEmpty();
    group.heal();
    rejoinOnceListed();
  }

  @Test
  void itKeepsItsDataIfItHasAcceptedACommand() {
    group.increment("n1");
    group.heal();

    group.until(() -> group.alarms("n1").contains(RaftAlarm.SECOND_GROUP));

    assertThat(group.directory("n1").disk).hasSize(3);
  }
}
