package io.vertxraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.IndexGap;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.StorageWrite;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator lets one member go on alone, because the others are lost. */
class ForceMembersTest {
  private static final GroupIdentity N1 = new GroupIdentity("shop", "orders", "n1");
  private static final String SENTENCE = "what was acknowledged after entry 20 of term 3 is lost";

  @TempDir Path directory;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private LevelDbStorage storage() {
    return LevelDbStorage.create(new LevelDbOptions().setDirectory(directory.toString()));
  }

  /** Twenty entries, of which the first says who the members are if {@code isKnown}. */
  private void write(boolean isKnown) throws Exception {
    write(isKnown, 0);
  }

  private void write(boolean isKnown, int witness) throws Exception {
    LevelDbStorage storage = storage();
    GroupStorage group = storage.open(N1, Runnable::run).await();
    group.requireVoters(Set.of("n1", "n2", "n3")).await();
    EntryCodec codec = new EntryCodec("orders");
    List<LogEntry> entries = new ArrayList<>();
    List<Member> members = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      members.add(
          Member.voter("n" + i, i == 1 ? group.incarnation() : i, "h" + i, 7100, 0)
              .asWitness(i == witness));
    }
    byte[] founding = MembershipCodec.encode(new MembershipEntry(99, members));
    for (int index = 1; index <= 20; index++) {
      boolean says = isKnown && index == 1;
      entries.add(
          codec.encode(
              index,
              3,
              says ? EntryType.CONFIGURATION : EntryType.COMMAND,
              says ? founding : new byte[] {(byte) index}));
    }
    group.write(new StorageWrite(new HardState(4, "n2"), 0, entries)).await();
    storage.close().await();
  }

  private int run(String... more) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    List<String> arguments =
        new ArrayList<>(List.of("storage", "force-members", directory.toString()));
    arguments.addAll(List.of(more));
    return RaftCtl.commandLine(new String[] {"storage"})
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(arguments.toArray(String[]::new));
  }

  private MembershipEntry newest(GroupStorage group) {
    List<LogEntry> said = group.recovered().configurations();
    return MembershipCodec.decode(said.get(said.size() - 1));
  }

  @Test
  void withoutTheConfirmationItPrintsTheLastEntryAndChangesNothing() throws Exception {
    write(true);
    assertThat(run()).isZero();
    assertThat(out.toString())
        .contains(
            "n1: the last entry of group orders is 20, of term 3; members n1, n2, n3",
            "highest term",
            "--group orders --confirm \"" + SENTENCE + "\"");
    assertThat(err.toString()).doesNotContain("witness");

    assertThat(run("--confirm", "yes")).isEqualTo(2);
    assertThat(err.toString()).contains("--confirm is 'yes'", SENTENCE);
    LevelDbStorage storage = storage();
    assertThat(storage.open(N1, Runnable::run).await().recovered().lastIndex()).isEqualTo(20);
    storage.close().await();
  }

  @Test
  void aWitnessPrintsItsLastEntryButCannotBeForced() throws Exception {
    write(true, 1);

    assertThat(run()).isEqualTo(2);
    assertThat(out.toString())
        .contains("n1: the last entry of group orders is 20, of term 3")
        .doesNotContain(SENTENCE);
    assertThat(run("--json", "--confirm", SENTENCE)).isEqualTo(2);
    assertThat(new JsonObject(out.toString()).getLong("lastIndex")).isEqualTo(20);
    assertThat(err.toString()).contains("n1 is a witness");
  }

  @Test
  void aDataMemberWarnsThatTheWitnessMayHoldLaterWrites() throws Exception {
    write(true, 3);

    assertThat(run()).isZero();
    assertThat(err.toString())
        .contains("the witness n3 may hold later writes", "--restart-check best-effort");
  }

  @Test
  void withTheSentenceTheMemberIsTheOnlyOneOfANewGroup() throws Exception {
    write(true);
    assertThat(
            run(
                "--group",
                "orders",
                "--confirm",
                " What was acknowledged after entry 20 of term 3 is lost."))
        .as(err.toString())
        .isZero();

    assertThat(out.toString())
        .contains("n1 is now the only member", "epoch 1", "request no bootstrap", "members add");
    LevelDbStorage storage = storage();
    GroupStorage group = storage.open(N1, Runnable::run).await();
    MembershipEntry alone = newest(group);
    long gap = alone.ancestry().continuesAfter() - 20;
    assertThat(gap).isGreaterThanOrEqualTo(IndexGap.INDEXES_MIN);
    assertThat(group.recovered().hardState().votedFor()).isEqualTo("n1");
    assertThat(IndexGap.counterFloor(group.recovered().hardState().term())).isPositive();
    assertThat(group.recovered().lastIndex()).isEqualTo(21);
    assertThat(group.groupIdentity()).isEqualTo(alone.groupId()).isNotEqualTo(99);
    assertThat(alone.ancestry().leftBehind(99)).isTrue();
    // Nobody else could lead, whatever it was before.
    assertThat(alone.members())
        .containsExactly(Member.voter("n1", group.incarnation(), "h1", 7100, 1));
    storage.close().await();
    assertThat(run()).isEqualTo(2);
    assertThat(err.toString()).contains("n1 is already the only member of group 'orders'");
  }

  @Test
  void aGroupOfAnEarlierReleaseNeedsTheAddress() throws Exception {
    write(false);
    assertThat(run()).isEqualTo(2);
    assertThat(err.toString())
        .contains("the log has no peer address for n1: add --address HOST:PORT");
    assertThat(run("--address", "here")).isEqualTo(2);
    assertThat(err.toString()).contains("--address is 'here': use HOST:PORT");

    assertThat(run("--address", "h1:7100", "--json")).isZero();
    JsonObject seen = new JsonObject(out.toString());
    assertThat(seen.getJsonArray("members")).containsExactly("n1", "n2", "n3");
    assertThat(run("--address", "h1:7100", "--confirm", seen.getString("sentence"), "--json"))
        .isZero();
    assertThat(new JsonObject(out.toString()).getInteger("epoch")).isEqualTo(1);
  }

  @Test
  void aMemberThatRunsIsLeftAlone() throws Exception {
    write(true);
    LevelDbStorage member = storage();
    GroupStorage group = member.open(N1, Runnable::run).await();
    assertThat(run("--confirm", SENTENCE)).isEqualTo(2);
    assertThat(err.toString()).contains("is in use by another");
    assertThat(group.recovered().lastIndex()).isEqualTo(20);
    member.close().await();
  }

  @Test
  void aCorruptLogIsRefused() throws Exception {
    write(true);
    Path watermark = directory.resolve("watermark");
    Files.write(watermark, "nothing that can be read".getBytes(StandardCharsets.UTF_8));
    assertThat(run("--confirm", SENTENCE)).isEqualTo(1);
    assertThat(out.toString()).contains("CORRUPT", "Use another surviving member");
  }
}
