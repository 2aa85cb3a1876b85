package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.HostedBackups.download;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.holders;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.on;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.runMessages;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.GroupOptions;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.impl.host.ShardSet;
import io.vertxraft.protocol.IndexGap;
import io.vertxraft.runtime.host.HostBackups;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup through n4, which has no replica, and its restore into the running cluster. */
class GroupRestoreTest {
  private static final GroupOptions THREE = on("n1", "n2", "n3");

  private SimHosts hosts;
  private Buffer backup;

  /** The invariants cannot follow a group that begins with a snapshot. */
  private void start(long seed) {
    hosts = LifecycleFixture.start(new SimHosts(seed, 4, new RaftHostOptions()).withoutOracles());
    hosts.create("g", "n1", "n2", "n3");
    hosts.write("n1", "g");
    hosts.write("n1", "g");
    backup = download(hosts, "n4", "g");
    hosts.write("n1", "g");
  }

  private Future<Void> restore(String groupId, Buffer upload) {
    return HostedBackups.restore(hosts, "n4", groupId, THREE, upload);
  }

  private void assertHasBackup(String groupId) {
    requireOn(hosts, groupId, "n1", "n2", "n3");
    assertThat(hosts.write("n4", groupId).count()).isEqualTo(3);
    assertThat(hosts.leader(groupId).core().commitIndex()).isGreaterThan(IndexGap.INDEXES_MIN);
  }

  @Test
  void aGroupIsRestoredBesideItsOriginalAndInPlaceOfIt() {
    start(1);
    hosts.await(restore("copy", backup));
    assertHasBackup("copy");
    assertRejected(hosts, restore("g", backup), Reason.GROUP_EXISTS, "destroy the group first");
    assertThat(hosts.write("n4", "g").count()).isEqualTo(4);

    hosts.await(hosts.api("n4").destroyGroup("g"));
    hosts.await(restore("g", backup));
    hosts.hosts().forEach(SimHost::crash);
    hosts.startAll();

    assertHasBackup("g");
    hosts.await(hosts.api("n1").createGroup("g", THREE));
    hosts.await(hosts.api("n1").moveReplica("g", "n1", "n4"));
    assertThat(hosts.write("n4", "g").count()).isEqualTo(4);
  }

  @Test
  void aShardTakesOnlyItsOwnBackup() {
    start(6);
    hosts.await(hosts.host("n1").api().recordShards(new ShardSet(2, 3, true)));
    hosts.run(1_000);

    assertThat(hosts.failureOf(restore("shard-0-of-2", backup)))
        .hasMessageContaining("the keys of 'g'");
    assertThat(holders(hosts, "shard-0-of-2")).isEmpty();
  }

  @Test
  void aMemberThatIsDownGetsTheBackupFromItsLeader() {
    start(2);
    hosts.host("n3").kill();
    hosts.run(5_000);

    hosts.await(restore("copy", backup));
    hosts.startAll();

    assertHasBackup("copy");
  }

  @Test
  void aWrongUploadLeavesNothingBehind() {
    start(3);
    Buffer flipped = backup.copy().setByte(backup.length() - 1, (byte) 77);
    for (Buffer wrong :
        List.of(
            Buffer.buffer("PK, as in a zip file"),
            backup.getBuffer(0, 40),
            backup.getBuffer(0, backup.length() - 1),
            backup.copy().appendString("more"),
            flipped)) {
      assertThat(hosts.failureOf(restore("copy", wrong))).isNotNull();
      assertThat(holders(hosts, "copy")).isEmpty();
    }

    hosts.await(restore("copy", backup));
    assertHasBackup("copy");
  }

  @ParameterizedTest
  @ValueSource(strings = {"n2", "n4"})
  void aCrashAtAnyStepLeavesTheWholeGroupOrNone(String victim) {
    for (int messages = 1; ; messages += 3) {
      start(messages);
      Future<Void> call = restore("copy", backup);
      if (!runMessages(hosts, messages, call)) {
        return;
      }
      hosts.host(victim).crash();
      hosts.startAll().run(30_000);

      if (holders(hosts, "copy").isEmpty()) {
        assertThat(call.succeeded()).isFalse();
        hosts.await(restore("copy", backup));
      }
      assertHasBackup("copy");
    }
  }

  @Test
  void duplicatedMessagesChangeNeitherDownloadNorUpload() {
    start(4);
    hosts.network().eachLink(link -> link.duplicateProbability(0.5).dropProbability(0.1));

    hosts.await(restore("copy", download(hosts, "n4", "g")));

    hosts.network().eachLink(link -> link.dropProbability(0));
    assertThat(hosts.write("n4", "copy").count()).isEqualTo(4);
  }

  @Test
  void aNodeWithoutTheRegistryListsAllGroupsWhileAnotherIsDown() {
    start(5);
    hosts.create("lonely", "n3");
    hosts.host("n3").kill();
    hosts.run(3_000);

    HostBackups.Contents all = hosts.await(new HostBackups(hosts.api("n4")).contents(false));

    assertThat(hosts.host("n4").stores(Roster.REGISTRY)).isFalse();
    assertThat(all.ids()).containsExactly("g", "lonely");
    assertThat(all.led()).containsExactly("g");
  }
}
