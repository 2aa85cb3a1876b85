package io.vertxraft.protocol;

import static io.vertxraft.impl.text.Text.format;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes the payload of a configuration entry.
 *
 * <p>Format, version 1. Numbers are big-endian; a text is a u16 length followed by UTF-8:
 *
 * <pre>
 * u8   format version: 1; 2 in the entry of a forced recovery, see {@link #encodeForced};
 *      3 if a member is a witness
 * u8   phase: 0 stable, 1 catching up, 2 joint, 3 notifying removed members
 * u16  0
 * u64  index of the entry that began the newest change, u64 id of its request (0: ended),
 *      u32 silence limit for new members in ms (0: none)
 * u64  index and u64 request id of the last change that ended, u8 outcome, text of its cause
 * u16  number of members, and for each:
 *        text id, u64 incarnation, text host, u16 port, u8 priority,
 *        u8 flags: 1 voter, 2 voter in the outgoing half, 4 new, 8 to be removed,
 *                  16 voter after the change, 32 directory replaced, 64 witness
 * u64  identity of the group
 *      only after a forced recovery:
 * text id of the surviving member, u16 number of former identities, u64 each
 * u64  only if the group skips indexes: the last of them
 * </pre>
 *
 * <p>Readers ignore trailing bytes. A member stops at an unknown version or phase, because skipping
 * the entry would make it count quorums with the wrong configuration.
 */
public final class MembershipCodec {
  private static final byte VERSION = 1;
  private static final byte VERSION_WITH_FLOOR = 2;
  private static final byte VERSION_WITH_WITNESS = 3;
  private static final byte STABLE = 0;
  private static final byte CATCHING_UP = 1;
  private static final byte JOINT = 2;
  private static final byte LEAVING = 3;
  private static final int VOTES = 1;
  private static final int OUTGOING = 2;
  private static final int NEW = 4;
  private static final int LEAVES = 8;
  private static final int VOTES_IN_THE_END = 16;
  private static final int REPLACED = 32;
  private static final int WITNESS = 64;

  /** Upper bound on the size without members and variable-length fields. */
  private static final int FIXED_BYTES = 64;

  /** Size of a member without the characters of its id and host. */
  private static final int MEMBER_BYTES = 16;

  /** Maximum UTF-8 size of one char. */
  private static final int BYTES_PER_CHAR_MAX = 3;

  private MembershipCodec() {}

  /** Returns an upper bound on the size of the payload. */
  public static int bytesMax(MembershipEntry membership) {
    int bytesMax = FIXED_BYTES + BYTES_PER_CHAR_MAX * membership.ended().cause().length();
    for (MembershipEntry.Member member : membership.members()) {
      int chars = member.id().length() + member.host().length();
      bytesMax += MEMBER_BYTES + BYTES_PER_CHAR_MAX * chars;
    }
    MembershipEntry.Ancestry ancestry = membership.ancestry();
    return bytesMax
        + BYTES_PER_CHAR_MAX * ancestry.from().length()
        + Long.BYTES * (ancestry.epoch() + 1);
  }

  /** Returns the encoded payload. */
  public static byte[] encode(MembershipEntry membership) {
    MembershipEntry.Ancestry ancestry = membership.ancestry();
    MembershipEntry.Change change = membership.change();
    MembershipEntry.Ended ended = membership.ended();
    ByteBuffer out = ByteBuffer.allocate(bytesMax(membership));
    out.put(membership.hasWitness() ? VERSION_WITH_WITNESS : VERSION);
    out.put(phase(membership)).putShort((short) 0);
    out.putLong(change.version()).putLong(change.requestId()).putInt((int) change.silenceLimitMs());
    out.putLong(ended.version()).putLong(ended.requestId()).put((byte) ended.outcome().ordinal());
    putText(out, ended.cause());
    out.putShort((short) membership.members().size());
    for (MembershipEntry.Member member : membership.members()) {
      putText(out, member.id());
      out.putLong(member.incarnation());
      putText(out, member.host());
      out.putShort((short) member.port()).put((byte) member.priority()).put(flags(member));
    }
    out.putLong(membership.groupId());
    if (ancestry.epoch() > 0) {
      putText(out, ancestry.from());
      out.putShort((short) ancestry.epoch());
      ancestry.formerIds().forEach(out::putLong);
      if (ancestry.continuesAfter() > 0) {
        out.putLong(ancestry.continuesAfter());
      }
    }
    byte[] payload = new byte[out.position()];
    out.flip().get(payload);
    return payload;
  }

  /**
   * Returns the payload of a forced recovery's entry. If its term has a {@linkplain
   * IndexGap#counterFloor floor for counters}, releases that would ignore the floor stop at it.
   */
  public static byte[] encodeForced(MembershipEntry membership, long term) {
    byte[] payload = encode(membership);
    payload[0] = IndexGap.counterFloor(term) > 0 ? VERSION_WITH_FLOOR : VERSION;
    return payload;
  }

  private static byte phase(MembershipEntry membership) {
    if (membership.isJoint()) {
      return JOINT;
    }
    if (membership.members().stream().anyMatch(membership::hasLeft)) {
      return LEAVING;
    }
    boolean comes =
        membership.members().stream()
            .anyMatch(member -> member.arrival() != MembershipEntry.Arrival.SETTLED);
    return comes || membership.isChanging() ? CATCHING_UP : STABLE;
  }

  private static byte flags(MembershipEntry.Member member) {
    int flags = member.seat() == MembershipEntry.Seat.VOTER ? VOTES : 0;
    flags |= member.outgoing() ? OUTGOING : 0;
    flags |= member.witness() ? WITNESS : 0;
    flags |= member.arrival() == MembershipEntry.Arrival.NEW ? NEW : 0;
    flags |= member.arrival() == MembershipEntry.Arrival.REPLACED ? REPLACED : 0;
    flags |= member.wish() == MembershipEntry.Seat.NONE ? LEAVES : 0;
    return (byte) (member.wish() == MembershipEntry.Seat.VOTER ? flags | VOTES_IN_THE_END : flags);
  }

  /**
   * Decodes a configuration entry.
   *
   * @throws CorruptEntryException if this version cannot read it
   */
  public static MembershipEntry decode(LogEntry entry) {
    try {
      return decode(entry.payload());
    } catch (CorruptEntryException e) {
      throw new CorruptEntryException(
          format(
              "the configuration entry %d of term %d cannot be read: %s",
              entry.index(), entry.term(), e.getMessage()));
    }
  }

  /**
   * Decodes the payload of a configuration entry.
   *
   * @throws CorruptEntryException if this version cannot read it
   */
  public static MembershipEntry decode(ByteBuffer in) {
    try {
      byte version = in.get();
      byte phase = in.get();
      if (version < VERSION
          || version > VERSION_WITH_WITNESS
          || phase < STABLE
          || phase > LEAVING) {
        throw newer(format("format %d, phase %d", version, phase));
      }
      in.getShort();
      MembershipEntry.Change change =
          new MembershipEntry.Change(
              in.getLong(), in.getLong(), Integer.toUnsignedLong(in.getInt()));
      MembershipEntry.Ended ended =
          new MembershipEntry.Ended(in.getLong(), in.getLong(), outcome(in.get()), text(in));
      int count = Short.toUnsignedInt(in.getShort());
      List<MembershipEntry.Member> members = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        members.add(member(in));
      }
      return new MembershipEntry(in.getLong(), change, ended, members, ancestry(in));
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new CorruptEntryException("it is truncated");
    }
  }

  private static MembershipEntry.Ancestry ancestry(ByteBuffer in) {
    if (!in.hasRemaining()) {
      return MembershipEntry.Ancestry.NONE;
    }
    String from = text(in);
    int epoch = Short.toUnsignedInt(in.getShort());
    List<Long> formerIds = new ArrayList<>();
    for (int i = 0; i < epoch; i++) {
      formerIds.add(in.getLong());
    }
    return new MembershipEntry.Ancestry(
        from, formerIds, in.remaining() < Long.BYTES ? 0 : in.getLong());
  }

  private static MembershipEntry.Outcome outcome(byte code) {
    MembershipEntry.Outcome[] known = MembershipEntry.Outcome.values();
    if (code < 0 || code >= known.length) {
      throw newer(format("outcome %d", code));
    }
    return known[code];
  }

  private static MembershipEntry.Member member(ByteBuffer in) {
    String id = text(in);
    long incarnation = in.getLong();
    String host = text(in);
    int port = Short.toUnsignedInt(in.getShort());
    int priority = Byte.toUnsignedInt(in.get());
    int flags = in.get();
    return new MembershipEntry.Member(
        id,
        incarnation,
        host,
        port,
        priority,
        (flags & VOTES) != 0 ? MembershipEntry.Seat.VOTER : MembershipEntry.Seat.LEARNER,
        (flags & OUTGOING) != 0,
        wish(flags),
        arrival(flags),
        (flags & WITNESS) != 0);
  }

  private static MembershipEntry.Seat wish(int flags) {
    if ((flags & LEAVES) != 0) {
      return MembershipEntry.Seat.NONE;
    }
    return (flags & VOTES_IN_THE_END) != 0
        ? MembershipEntry.Seat.VOTER
        : MembershipEntry.Seat.LEARNER;
  }

  private static MembershipEntry.Arrival arrival(int flags) {
    if ((flags & REPLACED) != 0) {
      return MembershipEntry.Arrival.REPLACED;
    }
    return (flags & NEW) != 0 ? MembershipEntry.Arrival.NEW : MembershipEntry.Arrival.SETTLED;
  }

  private static CorruptEntryException newer(String what) {
    return new CorruptEntryException(
        format("it was written by a newer version (%s): update this member", what),
        new UnknownFormatException(
            format("a membership record has %s, which this release does not know", what)));
  }

  private static void putText(ByteBuffer out, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.putShort((short) bytes.length).put(bytes);
  }

  private static String text(ByteBuffer in) {
    byte[] bytes = new byte[Short.toUnsignedInt(in.getShort())];
    in.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
