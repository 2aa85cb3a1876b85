package io.vertxraft.coordination.impl.codec;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import java.util.ArrayList;
import java.util.List;

/**
 * The framing and the fixed limits of the protocol.
 *
 * <p>A Raft command is a batch: the format version, then each {@link Op} as its kind and its
 * fields. The reply is one {@link Reply} for each. A client sends an operation only once the group
 * has reported its {@link Op#formatVersion}.
 */
public final class Protocol {
  /** The format version of commands and queries. */
  public static final int VERSION = 1;

  public static final int APPLICATION_VERSION = 0;

  /** A read-only map from the name of each election to its {@link Views.Holder}, since format 1. */
  public static final String LEADERS = "\0leaders";

  /** The map in which Vert.x HA lists its nodes. It uses their reserve, and no quota. */
  public static final String HA_INFO = "__vertx.haInfo";

  public static final int NAME_BYTES_MAX = 1024;
  public static final int KEY_BYTES_MAX = 64 * 1024;
  public static final int VALUE_BYTES_MAX = 1024 * 1024;
  public static final int NODE_INFO_BYTES_MAX = 64 * 1024;
  public static final int REGISTRATIONS_MAX = 1_000;
  public static final int JOB_RUNS_MAX = 10;
  public static final int BATCH_OPS_MAX = 1_000;

  /** The operations of a batch that may return a value, which bounds the size of its reply. */
  public static final int BATCH_VALUES_MAX = 4;

  /** The longest TTL or lock delay: 100 years, so that adding it to a time cannot overflow. */
  public static final long DURATION_MS_MAX = 36_525L * 86_400_000;

  private Protocol() {}

  /** Returns the key of an election in {@link #LEADERS}, which is the prefix of no other. */
  public static Bytes leaderKey(String election) {
    return new Out().text(election).toBytes();
  }

  public static Buffer encode(List<? extends Op> ops) {
    Out out = new Out().u8(VERSION);
    ops.forEach(op -> op.write(out));
    return out.toBuffer();
  }

  /**
   * Decodes a command.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static List<Op> decode(Buffer command) {
    In in = new In(command).version();
    List<Op> ops = new ArrayList<>();
    int values = 0;
    do {
      Op op = Op.read(in);
      ops.add(op);
      values += op.returnsValue() ? 1 : 0;
      if (ops.size() > BATCH_OPS_MAX || values > BATCH_VALUES_MAX) {
        throw in.malformed("too many operations in one command");
      }
    } while (in.hasMore());
    return ops;
  }

  /** Returns the application version that a command needs; throws if it is malformed. */
  public static int validate(Buffer command) {
    decode(command);
    return 0;
  }

  public static List<Reply> decodeReplies(Buffer reply) {
    In in = new In(reply);
    List<Reply> replies = new ArrayList<>();
    while (in.hasMore()) {
      replies.add(Reply.read(in));
    }
    return replies;
  }

  /**
   * Checks a name.
   *
   * @param what the kind of name, such as {@code lock name}
   * @throws CoordinationException if it is too long or cannot be encoded
   */
  public static void checkName(String what, String name) {
    int bytes = 0;
    for (int i = 0; i < name.length(); ) {
      int codePoint = name.codePointAt(i);
      if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
        throw new CoordinationException(
            Reason.INVALID,
            format("%s has an unpaired surrogate at index %d: use valid Unicode", what, i));
      }
      bytes += codePoint < 0x80 ? 1 : codePoint < 0x800 ? 2 : codePoint < 0x10000 ? 3 : 4;
      i += Character.charCount(codePoint);
    }
    if (bytes > NAME_BYTES_MAX) {
      throw tooLarge(format("%s of %d bytes exceeds %d", what, bytes, NAME_BYTES_MAX));
    }
  }

  /** Checks the name of a map and the size of a key. */
  public static void checkKey(String map, Bytes key) {
    checkName("map name", map);
    if (key.length() > KEY_BYTES_MAX) {
      throw tooLarge(
          format("key of %d bytes in map '%s' exceeds %d", key.length(), map, KEY_BYTES_MAX));
    }
  }

  /**
   * Checks an operation on the client like {@link Op#check}, but names no key. So the message of
   * {@link #checkValue} reaches only a client that skips this check.
   */
  public static void checkBeforeSending(Op op) {
    Op change = op instanceof Op.Bound bound ? bound.change() : op;
    if (change instanceof Op.Put put) {
      checkEntry(put.map(), put.key(), put.value(), put.condition().value());
    } else if (change instanceof Op.Remove remove) {
      checkEntry(remove.map(), remove.key(), remove.condition().value());
    }
    op.check();
  }

  private static void checkEntry(String map, Bytes key, Bytes... values) {
    checkKey(map, key);
    for (Bytes value : values) {
      if (isTooLarge(value)) {
        throw tooLarge(
            format(
                "value of %d bytes in map '%s' exceeds %d", value.length(), map, VALUE_BYTES_MAX));
      }
    }
  }

  private static boolean isTooLarge(Bytes value) {
    return value != null && value.length() > VALUE_BYTES_MAX;
  }

  /** The message is part of a reply that voters of all releases compare, so it must not change. */
  static void checkValue(String map, Bytes key, Bytes value) {
    if (isTooLarge(value)) {
      throw tooLarge(
          format(
              "value of %d bytes for '%s' in map '%s' exceeds %d",
              value.length(), key, map, VALUE_BYTES_MAX));
    }
  }

  /** Checks a TTL or a lock delay. */
  static void checkDuration(String what, long ms) {
    if (ms < 0 || ms > DURATION_MS_MAX) {
      throw new CoordinationException(
          Reason.INVALID, format("%s is %d; expected 0 to %d", what, ms, DURATION_MS_MAX));
    }
  }

  static CoordinationException tooLarge(String message) {
    return new CoordinationException(Reason.TOO_LARGE, message);
  }

  /** Returns the refusal of a call that needs a newer format version than the group has. */
  public static CoordinationException notFinalized() {
    return new CoordinationException(
        Reason.INVALID,
        "this call needs format version 1, but the coordination group has version 0: upgrade all voters, then run raftctl finalize-upgrade");
  }
}
