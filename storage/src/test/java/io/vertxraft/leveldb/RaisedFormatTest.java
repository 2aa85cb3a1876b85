package io.vertxraft.leveldb;

import static io.vertxraft.leveldb.TestLog.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.IndexGap;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Ancestry;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageWrite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A directory has the format that its data requires before the data is stored, and no later one.
 */
class RaisedFormatTest {
  private static final String GROUP = "g1";
  private static final long CLOCK_TERM = IndexGap.restoredTerm(1, 1_800_000_000_000L);
  private static final MembershipEntry PLAIN = membership(5, Ancestry.NONE);
  private static final MembershipEntry FORCED = membership(5, new Ancestry("n1", List.of(7L), 99));

  @TempDir Path home;

  enum Data {
    SAVED_SNAPSHOT(5),
    SAVED_MEMBERSHIP(6),
    CONFIGURATION(6),
    FORCED_WITHOUT_GAP(6),
    SAVED_GAP(8),
    RECEIVED_GAP(8),
    RECEIVED_CLOCK_TERM(8),
    RECEIVED_FORCED_MEMBERSHIP(8),
    FORCED_WITH_GAP(8),
    ABSENT_IMPORT(8);

    private final int format;

    Data(int format) {
      this.format = format;
    }
  }

  private static MembershipEntry membership(long incarnation, Ancestry ancestry) {
    Member member = Member.voter("n1", incarnation, "localhost", 1, 1);
    return MembershipEntry.UNKNOWN.founding(77, List.of(member), ancestry);
  }

  private static SnapshotManifest manifest(MembershipEntry membership, long skipped) {
    return manifest(membership, skipped, 1);
  }

  private static SnapshotManifest manifest(MembershipEntry membership, long skipped, long term) {
    Configuration voters = Configuration.of(Set.of("n1"));
    return new SnapshotManifest(
        "c", GROUP, 100, 1, term, voters, Buffer.buffer(), 1, List.of(), membership, skipped);
  }

  /** Returns the draft of a snapshot, or null after writing an entry. */
  private static SnapshotDraft begin(GroupStorage group, Data data) throws Exception {
    return switch (data) {
      case SAVED_SNAPSHOT -> await(group.snapshots().save(manifest(MembershipEntry.UNKNOWN, 0)));
      case SAVED_MEMBERSHIP -> await(group.snapshots().save(manifest(PLAIN, 0)));
      case SAVED_GAP -> await(group.snapshots().save(manifest(PLAIN, 50)));
      case RECEIVED_GAP -> await(group.snapshots().receive(manifest(MembershipEntry.UNKNOWN, 50)));
      case RECEIVED_CLOCK_TERM -> await(group.snapshots().receive(manifest(PLAIN, 0, CLOCK_TERM)));
      case RECEIVED_FORCED_MEMBERSHIP -> await(group.snapshots().receive(manifest(FORCED, 0)));
      case CONFIGURATION -> append(group, PLAIN);
      case FORCED_WITHOUT_GAP -> append(group, membership(5, new Ancestry("n1", List.of(7L))));
      case FORCED_WITH_GAP -> append(group, FORCED);
      case ABSENT_IMPORT -> append(group, membership(Member.absentImport(100), Ancestry.NONE));
    };
  }

  private static SnapshotDraft append(GroupStorage group, MembershipEntry membership)
      throws Exception {
    LogEntry entry =
        new EntryCodec(GROUP)
            .encode(1, 1, EntryType.CONFIGURATION, MembershipCodec.encode(membership));
    await(group.write(new StorageWrite(null, 0, List.of(entry))));
    return null;
  }

  private void store(TestHost host, Data data, int expected) throws Exception {
    SnapshotDraft draft = begin(host.open(GROUP), data);
    assertThat(format()).isEqualTo(expected);
    if (draft != null) {
      await(draft.publish());
    }
  }

  private int format() throws IOException {
    return StorageOwner.of(home).formatVersion();
  }

  /** Leaves the directory as 4886cf37 would have written it. */
  private void lowerFormat(int format) throws IOException {
    for (String name : List.of("identity.json", "identity.json.copy")) {
      JsonObject identity = new JsonObject(Files.readString(home.resolve(name)));
      identity.put("formatVersion", format).remove("catalog");
      Files.writeString(home.resolve(name), identity.encode());
    }
  }

  @ParameterizedTest
  @EnumSource
  void aPlainMemberRaisesItsFormatWhenItStoresOrFindsTheData(Data data) throws Exception {
    try (TestHost host = TestHost.start(home)) {
      store(host, data, data.format);
    }
    lowerFormat(Math.min(data.format, 6));

    TestHost.start(home).close();

    assertThat(format()).isEqualTo(data.format);
  }

  @ParameterizedTest
  @EnumSource
  void aHostRaisesItsFormatAndKeepsItsCatalogue(Data data) throws Exception {
    int expected = Math.max(7, data.format);
    try (TestHost host = TestHost.start(home)) {
      long unused = host.create("gone") + host.create(GROUP);
      host.destroy("gone");
      store(host, data, expected);
    }
    lowerFormat(7);

    for (int start = 0; start < 2; start++) {
      try (TestHost host = TestHost.start(home)) {
        assertThat(format()).isEqualTo(expected);
        assertThat(host.replicas()).containsExactly(GROUP);
        assertThat(host.catalog().tombstones()).hasSize(1);
      }
    }
  }

  @Test
  void aDirectoryOfFormatEightGetsACatalogueWithItsGroups() throws Exception {
    try (TestHost host = TestHost.start(home)) {
      host.fill("plain");
      store(host, Data.SAVED_GAP, 8);
    }
    try (TestHost host = TestHost.start(home)) {
      host.assertFilled("plain");
      long unused = host.create("new");
    }

    try (TestHost host = TestHost.start(home)) {
      assertThat(format()).isEqualTo(8);
      assertThat(host.replicas()).containsExactly(GROUP, "new", "plain");
      host.assertFilled("plain");
    }
  }
}
