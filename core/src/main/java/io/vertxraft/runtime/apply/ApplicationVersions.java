package io.vertxraft.runtime.apply;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.StateMachine;
import io.vertxraft.protocol.Envelope;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/**
 * The group's effective application and format versions at each log index. Part of the replicated
 * state, and of every snapshot. Confined to the node's context.
 */
public final class ApplicationVersions {
  /** The state machine is too old for the group. */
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
  int at(long index) {
    Map.Entry<Long, Integer> raise = effective == 0 ? null : raises.floorEntry(index);
    return raise == null ? 0 : raise.getValue() & StateMachine.APPLICATION_VERSION_MAX;
  }

  /** Admits an entry; neither version ever falls. */
  void raise(long index, int pair) {
    int before = pair(effective, effectiveFormat);
    effective = Math.max(effective, pair & StateMachine.APPLICATION_VERSION_MAX);
    effectiveFormat = Math.max(effectiveFormat, pair >>> Envelope.FORMAT_VERSION_SHIFT);
    if (pair(effective, effectiveFormat) != before) {
      raises.put(index, pair(effective, effectiveFormat));
    }
  }

  /**
   * Checks that a state machine may continue.
   *
   * @throws IllegalStateException if it is too old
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
