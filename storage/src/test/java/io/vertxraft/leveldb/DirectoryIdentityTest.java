package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.CommitMark;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.StorageWrite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A directory knows itself again, and says when an earlier release can no longer open it. */
class DirectoryIdentityTest {
  private static final int OF_1DC2AD6 = 5;
  private static final int WITH_MEMBERS = 6;
  private static final long GROUP_IDENTITY = 0xabcL;

  @TempDir Path directory;

  private long incarnation() throws Exception {
    LevelDbStorage storage = LevelDbStorage.create(TestLog.options(directory));
    long incarnation = TestLog.open(storage).incarnation();
    TestLog.await(storage.close());
    return incarnation;
  }

  @Test
  void theFormatChangesWithTheFirstEntryAboutMembers() throws Exception {
    LevelDbStorage storage = LevelDbStorage.create(TestLog.options(directory));
    GroupStorage group = TestLog.open(storage);
    TestLog.await(group.write(TestLog.append(1, 2, 1, 9)));
    assertThat(StorageOwner.of(directory).formatVersion()).isEqualTo(OF_1DC2AD6);

    MembershipEntry members =
        new MembershipEntry(
            GROUP_IDENTITY, List.of(MembershipEntry.Member.voter("n1", 1, "h", 1, 1)));
    LogEntry entry =
        new EntryCodec(TestLog.GROUP.groupId())
            .encode(3, 1, EntryType.CONFIGURATION, MembershipCodec.encode(members));
    TestLog.await(group.write(new StorageWrite(null, 0, List.of(entry))));
    assertThat(StorageOwner.of(directory).formatVersion()).isEqualTo(WITH_MEMBERS);
    TestLog.await(storage.close());

    LevelDbStorage again = LevelDbStorage.create(TestLog.options(directory));
    assertThat(TestLog.open(again).recovered().configurations())
        .extracting(MembershipCodec::decode)
        .containsExactly(members);
    TestLog.await(again.close());
  }

  @Test
  void aDirectoryKeepsItsNumberAndAnEmptiedOneGetsAnother() throws Exception {
    long first = incarnation();

    assertThat(first).isNotZero().isEqualTo(incarnation());
    LevelDbOptions elsewhere = TestLog.options(directory.resolve("elsewhere"));
    LevelDbStorage other = LevelDbStorage.create(elsewhere);
    assertThat(TestLog.open(other).incarnation()).isNotZero().isNotEqualTo(first);
    TestLog.await(other.close());
  }

  @Test
  void aCorruptNumberIsReplacedSoThatTheMemberCountsAsANewOne() throws Exception {
    long first = incarnation();
    Files.writeString(directory.resolve("incarnation.json"), "{\"incarnation\": ");

    assertThat(incarnation()).isNotZero().isNotEqualTo(first);
  }

  @Test
  void theIdentityOfAGroupOutlastsARestart() throws Exception {
    LevelDbStorage storage = LevelDbStorage.create(TestLog.options(directory));
    GroupStorage group = TestLog.open(storage);
    assertThat(group.groupIdentity()).isZero();
    TestLog.await(group.rememberGroup(GROUP_IDENTITY));
    TestLog.await(storage.close());

    LevelDbStorage again = LevelDbStorage.create(TestLog.options(directory));
    assertThat(TestLog.open(again).groupIdentity()).isEqualTo(GROUP_IDENTITY);
    TestLog.await(again.close());
  }

  @Test
  void theLastCommitMarkOutlastsAReopeningAndARestart() throws Exception {
    CommitMark last = new CommitMark(4, 2, 77);
    LevelDbStorage storage = LevelDbStorage.create(TestLog.options(directory));
    GroupStorage group = TestLog.open(storage);
    assertThat(group.commitMark()).isEqualTo(CommitMark.NONE);
    group.markCommitted(new CommitMark(2, 2, 77));
    group.markCommitted(last);
    TestLog.await(group.close());
    assertThat(TestLog.open(storage).commitMark()).isEqualTo(last);
    TestLog.await(storage.close());

    LevelDbStorage again = LevelDbStorage.create(TestLog.options(directory));
    assertThat(TestLog.open(again).commitMark()).isEqualTo(last);
    TestLog.await(again.close());
  }

  @Test
  void metadataOutlastsARestartBesideTheIdentity() throws Exception {
    LevelDbStorage storage = LevelDbStorage.create(TestLog.options(directory));
    GroupStorage group = TestLog.open(storage);
    long incarnation = group.incarnation();
    assertThat(group.metadata()).isEmpty();
    TestLog.await(group.putMetadata("negative", -1));
    TestLog.await(group.putMetadata("cleared", 5));
    TestLog.await(group.rememberGroup(GROUP_IDENTITY));
    TestLog.await(group.putMetadata("cleared", 0));
    TestLog.await(storage.close());

    LevelDbStorage again = LevelDbStorage.create(TestLog.options(directory));
    GroupStorage reopened = TestLog.open(again);
    assertThat(reopened.metadata()).isEqualTo(Map.of("negative", -1L, "cleared", 0L));
    assertThat(reopened.groupIdentity()).isEqualTo(GROUP_IDENTITY);
    assertThat(reopened.incarnation()).isEqualTo(incarnation);
    TestLog.await(again.close());
  }
}
