package io.vertxraft.scenarios.upgrades;

import static io.vertxraft.scenarios.ApplicationGroup.IDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.Command;
import io.vertxraft.CommandValidator;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.FollowerStatus;
import io.vertxraft.LogRecord;
import io.vertxraft.MembershipChange;
import io.vertxraft.NodeState;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftSession;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.TypedStateMachine;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.scenarios.ApplicationGroup;
import io.vertxraft.testkit.impl.sim.MessageRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Members whose codecs and application versions differ, as they do in a rolling upgrade. */
class ApplicationUpgradeTest {
  /** A command is an amount. The newer codec also accepts a memo behind a space. */
  private static final Codec<String> WITHOUT_MEMO = matching("[0-9]+");

  private static final Codec<String> WITH_MEMO = matching("[0-9]+( [a-z]+)?");

  private final ApplicationGroup group = new ApplicationGroup();
  private final Map<String, Account> accounts = new TreeMap<>();

  private static Codec<String> matching(String pattern) {
    return Codec.of(
        Buffer::buffer,
        bytes -> {
          if (!bytes.toString().matches(pattern)) {
            throw new IllegalArgumentException("not a Deposit");
          }
          return bytes.toString();
        });
  }

  /** From version 2 on, amounts count twice; a memo needs version 2 if versions are declared. */
  private static final class Account implements TypedStateMachine<String, String> {
    private final int version;
    private long balance;
    private int savedVersion = -1;

    Account(int version) {
      this.version = version;
    }

    @Override
    public int applicationVersion() {
      return version;
    }

    @Override
    public int requiredVersion(String command) {
      return version > 0 && command.contains(" ") ? 2 : 0;
    }

    @Override
    public String apply(String command, long index) {
      return apply(command, index, 0);
    }

    @Override
    public String apply(String command, long index, int applicationVersion) {
      balance += Long.parseLong(command.split(" ", -1)[0]) * (applicationVersion >= 2 ? 2 : 1);
      return Long.toString(balance);
    }

    @Override
    public String query(String query) {
      return Long.toString(balance);
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      savedVersion = writer.applicationVersion();
      return writer.write(Buffer.buffer().appendLong(balance));
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return reader.read().map(state -> balance = state.getLong(0)).mapEmpty();
    }
  }

  private StateMachine account(String id, Codec<String> codec, int version) {
    accounts.put(id, new Account(version));
    return StateMachine.typed(codec, Codec.string(), accounts.get(id));
  }

  private StateMachine version(String id, int version) {
    return account(id, version >= 2 ? WITH_MEMO : WITHOUT_MEMO, version);
  }

  /** Behaves like a release that did not validate commands. */
  private static StateMachine unvalidated(StateMachine stateMachine) {
    return new DelegatingStateMachine(stateMachine) {
      @Override
      public CommandValidator commandValidator() {
        return CommandValidator.NONE;
      }
    };
  }

  private Future<Buffer> send(String id, String command) {
    return group.node(id).apply(Buffer.buffer(command));
  }

  private void assertRejected(Future<?> call, Rejected.Reason reason, String... words) {
    assertThat(group.failure(call))
        .isInstanceOfSatisfying(Rejected.class, e -> assertThat(e.reason()).isEqualTo(reason))
        .hasMessageContainingAll(words);
  }

  // --- commands that cannot be decoded ----------------------------------------------------------

  @Test
  void aMalformedCommandNeverEntersTheLog() {
    group.startAll(id -> account(id, WITHOUT_MEMO, 0));
    RaftSession session = group.await(group.node("n2").session());
    long last = group.status("n1").getLastIndex();

    Rejected.Reason invalid = Rejected.Reason.INVALID_COMMAND;
    assertRejected(send("n1", "junk"), invalid, "n1", "not a Deposit");
    assertRejected(send("n2", "junk"), invalid, "n2");
    assertRejected(session.apply(Buffer.buffer("junk")), invalid, "not a Deposit");
    List<Buffer> batch = List.of(Buffer.buffer("1"), Buffer.buffer("junk"));
    assertRejected(group.node("n1").applyAll(batch), invalid, "command 2 of 2");

    assertThat(group.status("n1").getLastIndex()).isEqualTo(last);
    assertThat(group.await(session.apply(Buffer.buffer("5")))).hasToString("5");
  }

  @Test
  void theLeaderRefusesWhatOnlyTheForwardingMemberCanDecode() {
    group.startAll(id -> account(id, id.equals("n3") ? WITH_MEMO : WITHOUT_MEMO, 0));

    assertRejected(send("n3", "100 rent"), Rejected.Reason.INVALID_COMMAND, "invalid on n1");
    assertThat(group.states()).containsOnly("0");
  }

  @Test
  void aMemberThatCannotDecodeAnAcceptedCommandStopsUntilItIsUpgraded() {
    group.options.setCompressFromBytes(64);
    group.startAll(id -> account(id, id.equals("n3") ? WITHOUT_MEMO : WITH_MEMO, 0));
    RaftSession session = group.await(group.node("n2").session());
    group.await(session.apply(Buffer.buffer("100 " + "a".repeat(200))));
    long index = group.status("n1").getLastIndex();
    group.apply("n1", "200 rent");
    group.run(1_000);

    assertThat(group.status("n3").getState()).isEqualTo(NodeState.FAILED);
    assertThat(group.status("n3").getFailure())
        .contains("log index " + index, "CodecException", "restart this member")
        .doesNotContain("skip");
    group.failure(group.read("n3"));
    assertRejected(
        group.node("n1").transferLeadership("n3"), Rejected.Reason.TRANSFER_FAILED, "failed");

    group.restart("n3", account("n3", WITH_MEMO, 0));
    assertThat(group.states()).containsOnly("300");
  }

  @Test
  void aReplayWithACodecThatHasLostAFieldStops() {
    group.startAll(id -> account(id, WITH_MEMO, 0));
    group.apply("n1", "100 rent");

    group.restart("n3", account("n3", WITHOUT_MEMO, 0));

    assertThat(group.status("n3").getFailure()).contains("that can decode the command");
  }

  @Test
  void anUnvalidatedLogReplaysToTheSameStateAndThenResistsAChangedCodec() {
    group.startAll(id -> unvalidated(account(id, WITH_MEMO, 0)));
    List.of("1", "junk", "100 rent", "more junk").forEach(command -> group.apply("n1", command));
    for (int round = 0; round < 2; round++) {
      IDS.forEach(id -> group.restart(id, account(id, WITH_MEMO, 0)));
      assertThat(group.states()).containsOnly("101");
    }

    group.restart("n3", account("n3", WITHOUT_MEMO, 0));

    assertThat(group.status("n3").getStuckBytes()).isEqualTo("100 rent".length());
  }

  @Test
  void anUnvalidatedCommandThatWasSkippedStaysSkippedWhenTheCodecAcceptsMore() {
    group.startAll(id -> unvalidated(account(id, WITHOUT_MEMO, 0)));
    group.await(
        group
            .node("n1")
            .applyAll(List.of(Buffer.buffer("1"), Buffer.buffer("100 rent"), Buffer.buffer("10"))));
    IDS.forEach(id -> group.restart(id, account(id, WITHOUT_MEMO, 0)));

    group.restart("n3", account("n3", WITH_MEMO, 0));

    assertThat(group.states()).containsOnly("11");
  }

  // --- application versions ---------------------------------------------------------------------

  @Test
  void theVersionRisesOnlyWhenTheLastMemberSupportsIt() {
    group.startAll(id -> version(id, 1));
    group.apply("n1", "1");
    group.restart("n1", version("n1", 2));
    group.restart("n2", version("n2", 2));
    group.lead("n1");

    assertRejected(
        send("n2", "10 rent"),
        Rejected.Reason.VERSION_UNSUPPORTED,
        "needs application version 2",
        "(n3 supports only version 1)");
    assertThat(group.apply("n1", "10")).isEqualTo("11");
    assertThat(group.status("n1").getApplicationVersion()).isEqualTo(2);
    assertThat(group.status("n1").getEffectiveApplicationVersion()).isEqualTo(1);
    assertThat(group.status("n1").getFollowers())
        .extracting(FollowerStatus::getApplicationVersion)
        .containsExactly(2, 1);

    group.restart("n3", version("n3", 2));

    assertThat(group.apply("n2", "100 rent")).isEqualTo("211");
    assertThat(group.states()).containsOnly("211");
    assertThat(group.status("n3").getEffectiveApplicationVersion()).isEqualTo(2);
    assertThat(group.await(group.node("n1").readLog(1, 100, 100_000)))
        .filteredOn(entry -> entry.kind() == LogRecord.Kind.APPLICATION_VERSION)
        .hasSize(2);
  }

  @Test
  void anOldLeaderThatCannotDecodeANewCommandIsNamedAsLagging() {
    group.startAll(id -> account(id, WITHOUT_MEMO, 0));
    group.restart("n2", version("n2", 2));
    group.lead("n1");

    assertRejected(
        send("n2", "10 rent"),
        Rejected.Reason.VERSION_UNSUPPORTED,
        "the leader n1 cannot decode it");
  }

  @Test
  void aMemberThatIsDownHoldsTheVersionBack() {
    group.startAll(id -> version(id, 1));
    group.crash("n3");
    group.restart("n1", version("n1", 2));
    group.restart("n2", version("n2", 2));
    group.lead("n1");
    RaftSession session = group.await(group.node("n1").session());

    assertRejected(
        session.apply(Buffer.buffer("1 rent")),
        Rejected.Reason.VERSION_UNSUPPORTED,
        "n3 does not answer");

    group.await(group.node("n1").changeMembership(new MembershipChange().remove("n3")));
    assertThat(group.apply("n1", "1 rent")).isEqualTo("2");
  }

  @Test
  void commandsAtANewLeaderWaitInOrderUntilTheMembersHaveReported() {
    MessageRule unreported = group.world.network().drop(HeartbeatReply.class).from("n3");
    group.options.getMembers().replaceAll(m -> m.withPriority(m.getNodeId().equals("n1") ? 1 : 0));
    IDS.forEach(id -> group.start(id, version(id, 2)));
    group.until(() -> group.leader() != null);

    List<Future<Buffer>> replies = List.of(send("n1", "1"), send("n1", "10 a"), send("n1", "100"));
    group.run(200);
    assertThat(replies).extracting(Future::isComplete).containsExactly(true, false, false);
    unreported.stop();

    assertThat(replies.stream().map(reply -> group.await(reply).toString()))
        .containsExactly("1", "21", "221");
  }

  @Test
  void theVersionSurvivesASnapshotAndAFailoverWithAMemberDown() {
    group.startAll(id -> version(id, 2));
    group.apply("n1", "1 rent");
    group.run(500);
    IDS.forEach(id -> group.await(group.node(id).snapshot()));
    assertThat(accounts.get("n2").savedVersion).isEqualTo(2);

    group.crash("n1");
    group.start("n2", version("n2", 2));
    group.start("n3", version("n3", 2));
    group.until(() -> group.leader() != null);

    assertThat(group.apply(group.leader(), "10 rent")).isEqualTo("22");
  }

  @Test
  void aDowngradedMemberFailsWhetherItReplaysOrLoadsASnapshot() {
    group.startAll(id -> version(id, 2));
    group.apply("n1", "1");
    group.run(500);
    group.await(group.node("n2").snapshot());

    for (String id : List.of("n2", "n3")) {
      group.restart(id, version(id, 1));
      assertThat(group.status(id).getFailure())
          .contains("application version 2", "supports only version 1");
      assertThat(accounts.get(id).balance).isZero();
      assertThat(group.failure(group.read(id))).hasMessageContaining("supports only version 1");
      group.restart(id, version(id, 2));
    }
    assertThat(group.states()).containsOnly("2");
  }

  @Test
  void aDowngradedMemberCanBeRemoved() {
    group.startAll(id -> version(id, 2));
    group.restart("n3", version("n3", 1));

    group.await(group.node("n1").changeMembership(new MembershipChange().remove("n3")));

    assertThat(group.status("n1").getMembers()).hasSize(2);
  }

  @Test
  void aNodeThatIsTooOldCannotJoin() {
    group.startAll(id -> version(id, 2));
    MembershipChange add = new MembershipChange().add(ApplicationGroup.member("n4"));

    group.start("n4", version("n4", 1));
    assertThat(group.failure(group.node("n1").changeMembership(add)))
        .hasMessageContaining("n4 supports only application version 1");
    assertThat(group.status("n1").getMembers()).hasSize(3);

    group.restart("n4", version("n4", 2));
    group.await(group.node("n1").changeMembership(add.setRequestId(0)));
  }

  @Test
  void aFeedGivesEachCommandWithTheVersionItWasAppliedUnder() {
    group.startAll(id -> version(id, 1));
    group.apply("n1", "1");
    IDS.forEach(id -> group.restart(id, version(id, 2)));
    group.apply("n1", "1 rent");

    List<Command> fed = new ArrayList<>();
    group.node("n2").committed(1).handler(fed::add);
    group.until(() -> fed.size() == 2);

    assertThat(fed).extracting(Command::applicationVersion).containsExactly(1, 2);
  }

  @Test
  void aVersionOutOfRangeIsRefused() {
    assertThatThrownBy(() -> group.start("n1", version("n1", 70_000)))
        .hasMessageContaining("70000: return 0 to 65535");
  }
}
