package io.vertxraft.runtime.apply;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.StateMachine;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.runtime.command.VersionGate;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * The group's effective application and format versions at each log index. Part of the replicated
 * state, and of every snapshot. Confined to the node's context.
 */
public final class ApplicationVersions {
  /**
   * Marks a pair in a snapshot at which the group has converted its state. Earlier releases, which
   * cannot convert, read it as a format version that they do not support.
   */
  private static final int CONVERTS = 1 << 30;

  /** The state machine does not fit the group's versions. */
  static final class Unsupported extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    Unsupported(String message) {
      super(message);
    }
  }

  /** The {@linkplain #pair pairs} by the index of the entry that made them effective. */
  private final TreeMap<Long, Integer> raises = new TreeMap<>();

  private int effective;
  private int effectiveFormat;

  /** The indexes of the entries that have converted the state, by application version. */
  private final TreeMap<Integer, Long> conversions = new TreeMap<>();

  /** The version up to which the state machine has no conversion that the group lacks. */
  private int checked;

  /** Returns the number that stands for two versions in entries and snapshots. */
  private static int pair(int application, int formatVersion) {
    return application | (formatVersion << Envelope.FORMAT_VERSION_SHIFT);
  }

  /** Returns the effective format version after the last entry that was admitted. */
  public int effectiveFormat() {
    return effectiveFormat;
  }

  /** Returns the effective version after the last entry that was admitted. */
  public int effective() {
    return effective;
  }

  /** Returns the effective version at an index that has been admitted. */
  public int at(long index) {
    Map.Entry<Long, Integer> raise = effective == 0 ? null : raises.floorEntry(index);
    return raise == null ? 0 : raise.getValue() & StateMachine.APPLICATION_VERSION_MAX;
  }

  /** Returns the last entry up to an index that has converted the state, or 0. */
  long convertedIndex(long upTo) {
    long last = 0;
    for (long index : conversions.values()) {
      last = index <= upTo ? index : last;
    }
    return last;
  }

  /** Admits an entry of the kind that {@link VersionGate} appends. */
  void admit(long index, Envelope entry) {
    raise(index, (int) entry.sequence() | (VersionGate.converts(entry) ? CONVERTS : 0));
  }

  /** Neither version ever falls. */
  void raise(long index, int pair) {
    int before = pair(effective, effectiveFormat);
    int application = pair & StateMachine.APPLICATION_VERSION_MAX;
    int mark = application > effective ? pair & CONVERTS : 0;
    if (mark != 0) {
      conversions.put(application, index);
    }
    effective = Math.max(effective, application);
    effectiveFormat =
        Math.max(effectiveFormat, (pair & ~CONVERTS) >>> Envelope.FORMAT_VERSION_SHIFT);
    if (pair(effective, effectiveFormat) != before) {
      raises.put(index, pair(effective, effectiveFormat) | mark);
    }
  }

  /**
   * Returns whether the entry that was admitted last converts the state.
   *
   * @throws IllegalStateException if it does, but the state machine lacks that conversion
   */
  boolean convertsAt(long index, IntPredicate hasConversion) {
    if (conversions.isEmpty() || conversions.lastEntry().getValue() != index) {
      return false;
    }
    if (!hasConversion.test(effective)) {
      throw new Unsupported(
          format(
              "the group has converted its state to application version %d at log index %d, but this"
                  + " member's state machine has no such conversion (RaftModel.after, or"
                  + " wantsWakeUpAt): start the member with the code that has it; if the member has"
                  + " taken a snapshot without that code, first empty its data directory",
              effective, index));
    }
    return true;
  }

  /**
   * Checks that a state machine may continue.
   *
   * @throws IllegalStateException if it is too old, or has a conversion that the group has passed
   */
  public void requireSupported(StateMachine stateMachine) {
    if (effectiveFormat > stateMachine.formatVersion()) {
      throw new Unsupported(
          format(
              "the group uses format version %d, but this member's state machine supports only %d:"
                  + " run the release of vertx-raft that the other members run; its data is unchanged",
              effectiveFormat, stateMachine.formatVersion()));
    }
    int supported = stateMachine.applicationVersion();
    if (effective > supported) {
      throw new Unsupported(
          format(
              "the group has used application version %d since log index %d, but this member's state"
                  + " machine supports only version %d: start the member with version %1$d or newer;"
                  + " its data is unchanged",
              effective, raises.lastKey(), supported));
    }
    for (; checked < effective; checked++) {
      int version = checked + 1;
      if (stateMachine.wantsWakeUpAt(version) && !conversions.containsKey(version)) {
        throw new Unsupported(
            format(
                "this member's state machine converts its state at application version %d, but the"
                    + " group has reached that version without a conversion: convert at version %d"
                    + " or higher; the member's data is unchanged",
                version, effective + 1));
      }
    }
  }

  void encode(Buffer out) {
    out.appendInt(raises.size());
    raises.forEach((index, version) -> out.appendLong(index).appendInt(version));
  }

  void read(ByteBuffer in) {
    for (int left = in.getInt(); left > 0; left--) {
      raise(in.getLong(), in.getInt());
    }
  }
}
