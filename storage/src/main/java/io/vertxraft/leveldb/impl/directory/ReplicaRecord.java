package io.vertxraft.leveldb.impl.directory;

import io.vertxraft.protocol.UnknownFormatException;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the {@link Catalog} knows about one replica. The encoding is big-endian; a string is a u16
 * length and modified UTF-8.
 *
 * <pre>
 *   u32 number, u8 state, string group id, u64 incarnation, u64 group identity,
 *   i32 count and the ids of the voters (-1 if unknown), u32 count and the metadata (string, u64),
 *   u32 length and the host's record
 * </pre>
 *
 * @param number see {@link GroupNumbers}
 * @param groupIdentity 0 if it is unknown
 * @param voters the initial voters, sorted; null if they are unknown
 * @param record the host's record of the replica or its tombstone
 */
@SuppressWarnings("ArrayRecordComponent")
public record ReplicaRecord(
    int number,
    State state,
    String groupId,
    long incarnation,
    long groupIdentity,
    List<String> voters,
    Map<String, Long> metadata,
    byte[] record) {
  /** The stages in the life of a replica. */
  public enum State {
    /** It can be opened. */
    LIVE(1),
    /** It has a tombstone, and may still have data. */
    BURIED(2),
    /** Only its tombstone remains. */
    DELETED(3),
    /** It was removed without a tombstone, and may still have data. */
    DISCARDED(4),
    /** Only its number remains, until the slot is reused. */
    FREE(5);

    private final int code;

    State(int code) {
      this.code = code;
    }

    /** Returns whether the replica may have data. */
    public boolean hasData() {
      return this != DELETED && this != FREE;
    }

    /** Returns whether the replica has a tombstone. */
    public boolean isTombstone() {
      return this == BURIED || this == DELETED;
    }

    private static State of(int code) {
      for (State state : values()) {
        if (state.code == code) {
          return state;
        }
      }
      throw new UnknownFormatException(
          "a replica in the catalogue has state " + code + ", which this release does not know");
    }
  }

  /** Returns the record of a replica that has stored nothing. */
  public static ReplicaRecord of(
      int number, State state, String groupId, long incarnation, byte[] record) {
    return new ReplicaRecord(number, state, groupId, incarnation, 0, null, Map.of(), record);
  }

  /** Returns a copy with another state and host record. */
  public ReplicaRecord with(State next, byte[] nextRecord) {
    return new ReplicaRecord(
        number, next, groupId, incarnation, groupIdentity, voters, metadata, nextRecord);
  }

  /** Returns what remains of this replica once its data is deleted. */
  public ReplicaRecord withoutData() {
    return state.isTombstone()
        ? of(number, State.DELETED, groupId, incarnation, record)
        : of(number, State.FREE, groupId, 0, new byte[0]);
  }

  ReplicaRecord with(long nextIdentity, List<String> nextVoters, Map<String, Long> nextMetadata) {
    return new ReplicaRecord(
        number, state, groupId, incarnation, nextIdentity, nextVoters, nextMetadata, record);
  }

  void encode(DataOutputStream out) throws IOException {
    out.writeInt(number);
    out.writeByte(state.code);
    out.writeUTF(groupId);
    out.writeLong(incarnation);
    out.writeLong(groupIdentity);
    out.writeInt(voters == null ? -1 : voters.size());
    for (String voter : voters == null ? List.<String>of() : voters) {
      out.writeUTF(voter);
    }
    out.writeInt(metadata.size());
    for (Map.Entry<String, Long> value : new TreeMap<>(metadata).entrySet()) {
      out.writeUTF(value.getKey());
      out.writeLong(value.getValue());
    }
    out.writeInt(record.length);
    out.write(record);
  }

  static ReplicaRecord decode(DataInputStream in) throws IOException {
    int number = in.readInt();
    State state = State.of(in.readByte());
    String groupId = in.readUTF();
    long incarnation = in.readLong();
    long groupIdentity = in.readLong();
    int voterCount = in.readInt();
    List<String> voters = new ArrayList<>();
    for (int i = 0; i < voterCount; i++) {
      voters.add(in.readUTF());
    }
    Map<String, Long> metadata = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      metadata.put(in.readUTF(), in.readLong());
    }
    return new ReplicaRecord(
        number,
        state,
        groupId,
        incarnation,
        groupIdentity,
        voterCount < 0 ? null : List.copyOf(voters),
        Map.copyOf(metadata),
        bytes(in, in.readInt()));
  }

  static byte[] bytes(DataInputStream in, int length) throws IOException {
    if (length < 0 || length > in.available()) {
      throw new IOException("a record of " + length + " bytes exceeds its frame");
    }
    return in.readNBytes(length);
  }
}
