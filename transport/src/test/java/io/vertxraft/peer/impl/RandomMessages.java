package io.vertxraft.peer.impl;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.ForwardReply;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.InstallSnapshotReply;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.protocol.ReadIndexReply;
import io.vertxraft.protocol.ReadIndexRequest;
import io.vertxraft.protocol.SnapshotReply;
import io.vertxraft.protocol.SnapshotRequest;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.protocol.TermStart;
import io.vertxraft.protocol.TimeoutNow;
import io.vertxraft.protocol.VoteReply;
import io.vertxraft.protocol.VoteRequest;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Well-formed messages of every type with random contents, small numbers and extreme ones. */
public final class RandomMessages {
  /** One above the largest argument of {@link #ofType}. */
  public static final int TYPES = 21;

  private final Random random;
  private final EntryCodec codec;

  public RandomMessages(long seed, String groupId) {
    random = new Random(seed);
    codec = new EntryCodec(groupId);
  }

  public Message ofType(int type) {
    return switch (type) {
      case 0 -> new PreVoteRequest(number(), number(), number(), lineage());
      case 1 -> new PreVoteReply(number(), number(), random.nextBoolean());
      case 2 -> new VoteRequest(number(), number(), number(), random.nextBoolean(), lineage());
      case 3 -> new VoteReply(number(), random.nextBoolean());
      case 4 -> append(random.nextInt(20), 200);
      case 5 ->
          new AppendEntriesReply(number(), random.nextBoolean(), number(), number(), number());
      case 6 -> heartbeat();
      case 7 -> heartbeatReply();
      case 8 -> forwardRequest();
      case 9 -> forwardReply();
      case 10 -> new StatusRequest(random.nextLong(), random.nextBoolean(), random.nextBoolean());
      case 11 -> new StatusReply(random.nextLong(), bytes(300));
      case 12 -> new TimeoutNow(number());
      case 13 -> new ReadIndexRequest(random.nextLong(), random.nextBoolean());
      case 14 ->
          new ReadIndexReply(
              random.nextLong(),
              random.nextBoolean(),
              number(),
              random.nextBoolean() ? null : "n" + random.nextInt(9));
      case 15 ->
          new InstallSnapshot(
              number(),
              number(),
              number(),
              number(),
              random.nextBoolean() ? MembershipEntry.UNKNOWN : members(),
              history(),
              random.nextBoolean() ? MembershipEntry.UNKNOWN : members());
      case 16 ->
          new InstallSnapshotReply(number(), random.nextBoolean(), number(), number(), number());
      case 17 -> snapshotRequest();
      case 18 -> snapshotReply();
      case 19 ->
          new IntroductionRequest(
              random.nextLong(),
              random.nextBoolean(),
              number(),
              random.nextBoolean(),
              random.nextBoolean() ? MembershipEntry.UNKNOWN : members(),
              List.of("n1", "node-2").subList(0, random.nextInt(3)),
              history(),
              number(),
              random.nextBoolean());
      case 20 ->
          new IntroductionReply(
              random.nextLong(),
              random.nextBoolean(),
              number(),
              number(),
              number(),
              random.nextBoolean(),
              random.nextBoolean()
                  ? MembershipEntry.Ancestry.NONE
                  : new MembershipEntry.Ancestry("n1", List.of(random.nextLong(), 7L)),
              number(),
              number(),
              random.nextBoolean()
                  ? List.of()
                  : List.of(new TermStart(number(), 0), new TermStart(number(), number())),
              new LogHistory(lineage(), number(), 0),
              MembershipEntry.UNKNOWN,
              random.nextBoolean());
      default -> throw new IllegalArgumentException("type " + type);
    };
  }

  private ForwardRequest forwardRequest() {
    return new ForwardRequest(
        random.nextLong(),
        number(),
        EntryType.COMMAND,
        bytes(300),
        random.nextInt(60_000),
        random.nextBoolean());
  }

  private MembershipEntry members() {
    List<MembershipEntry.Member> members = new ArrayList<>();
    for (int i = random.nextInt(4); i >= 0; i--) {
      members.add(
          MembershipEntry.Member.voter(
              "n" + i, random.nextLong(), "größe-" + i, random.nextInt(65_536), i));
    }
    MembershipEntry entry = new MembershipEntry(1 + random.nextInt(100), members);
    return random.nextBoolean() ? entry : entry.beginningAnew(7, 8, members.get(0), number());
  }

  /** Entries as a leader would send them: contiguous, terms that never decrease. */
  public AppendEntries append(int count, int payloadBytesMax) {
    long prevIndex = number() / 2;
    long prevTerm = number() / 4;
    long term = prevTerm;
    List<LogEntry> entries = new ArrayList<>();
    EntryType[] types = EntryType.values();
    for (int i = 1; i <= count; i++) {
      term += random.nextInt(3);
      entries.add(
          codec.encode(
              prevIndex + i, term, types[random.nextInt(types.length)], bytes(payloadBytesMax)));
    }
    return new AppendEntries(
        term + random.nextInt(3), prevIndex, prevTerm, number(), entries, termId());
  }

  private long termId() {
    return random.nextBoolean() ? 0 : random.nextLong();
  }

  private Lineage lineage() {
    List<Lineage.Term> terms = new ArrayList<>();
    int count = random.nextInt(4);
    for (long i = 1; i <= count; i++) {
      terms.add(new Lineage.Term(i << 40, i << 50, termId()));
    }
    return Lineage.of(terms);
  }

  private LogHistory history() {
    long last = number();
    return random.nextBoolean() ? LogHistory.UNKNOWN : new LogHistory(lineage(), last, last / 2);
  }

  private ForwardReply forwardReply() {
    ForwardReply.Outcome[] outcomes = ForwardReply.Outcome.values();
    return new ForwardReply(
        random.nextLong(),
        outcomes[random.nextInt(outcomes.length)],
        random.nextBoolean() ? "" : "NOT_LEADER",
        random.nextBoolean() ? "" : "größer als erlaubt \u2264 4 MiB",
        random.nextBoolean() ? null : "n" + random.nextInt(9),
        bytes(300));
  }

  private SnapshotRequest snapshotRequest() {
    String longest = ("p".repeat(99) + "/").repeat(2) + "q".repeat(56);
    List<String> names = List.of("", "data", "shards/0/part-00001.sst", longest);
    return new SnapshotRequest(
        random.nextLong(),
        number(),
        names.get(random.nextInt(names.size())),
        number(),
        1 + random.nextInt(CallCodec.PIECE_BYTES_MAX),
        random.nextBoolean());
  }

  private SnapshotReply snapshotReply() {
    SnapshotReply.Outcome[] outcomes = SnapshotReply.Outcome.values();
    return new SnapshotReply(
        random.nextLong(),
        outcomes[random.nextInt(outcomes.length)],
        bytes(5_000),
        random.nextBoolean(),
        random.nextInt(CallCodec.PIECE_BYTES_MAX + 1));
  }

  public ClientRequest clientRequest() {
    ClientRequest.Kind[] kinds = ClientRequest.Kind.values();
    return new ClientRequest(
        kinds[random.nextInt(kinds.length)],
        number(),
        number(),
        number(),
        random.nextBoolean() ? "" : "bounded:" + random.nextInt(99),
        random.nextInt(86_400_001),
        Buffer.buffer(bytes(300)),
        number(),
        number());
  }

  public ClientReply clientReply() {
    ClientReply.Outcome[] outcomes = ClientReply.Outcome.values();
    return new ClientReply(
        outcomes[random.nextInt(outcomes.length)],
        random.nextBoolean() ? "" : "NOT_LEADER",
        random.nextBoolean() ? "" : "größer als erlaubt \u2264 4 MiB",
        random.nextBoolean() ? null : "n" + random.nextInt(9),
        number(),
        number(),
        Buffer.buffer(bytes(300)));
  }

  /** Changes, cuts, removes or repeats a few bytes, mostly in front where the fields are. */
  public byte[] damage(byte[] bytes) {
    Buffer out = Buffer.buffer(bytes);
    int hits = 1 + random.nextInt(3);
    for (int i = 0; i < hits && out.length() > 0; i++) {
      int at = random.nextInt(random.nextBoolean() ? Math.min(64, out.length()) : out.length());
      switch (random.nextInt(4)) {
        case 0 -> out.setByte(at, (byte) random.nextInt(256));
        case 1 -> out.setByte(at, (byte) (out.getByte(at) ^ (1 << random.nextInt(8))));
        case 2 -> out = out.getBuffer(0, at);
        default -> {
          int end = Math.min(out.length(), at + random.nextInt(12));
          out =
              Buffer.buffer()
                  .appendBuffer(out.getBuffer(0, random.nextBoolean() ? at : end))
                  .appendBuffer(out.getBuffer(end, out.length()));
        }
      }
    }
    return out.getBytes();
  }

  private long number() {
    return switch (random.nextInt(4)) {
      case 0 -> 0;
      case 1 -> Long.MAX_VALUE;
      default -> random.nextLong() >>> (1 + random.nextInt(62));
    };
  }

  private byte[] bytes(int max) {
    byte[] bytes = new byte[random.nextInt(max + 1)];
    random.nextBytes(bytes);
    return bytes;
  }

  private Heartbeat heartbeat() {
    return new Heartbeat(
        number(),
        number(),
        number(),
        random.nextLong(),
        number(),
        random.nextBoolean(),
        random.nextBoolean() ? 0 : number(),
        termId(),
        random.nextBoolean() ? 0 : number());
  }

  private HeartbeatReply heartbeatReply() {
    return new HeartbeatReply(
        number(),
        random.nextLong(),
        random.nextLong(),
        number(),
        random.nextInt(4) << HeartbeatReply.FORMAT_VERSION_SHIFT,
        random.nextBoolean() ? 0 : number(),
        random.nextBoolean() ? 0 : number(),
        random.nextBoolean() ? 0 : random.nextInt(1_000));
  }
}
