package io.vertxraft.runtime.host.liveness;

import io.vertxraft.Member;
import io.vertxraft.impl.state.StateBytes;
import io.vertxraft.runtime.host.link.HostFrame;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The periodic message between two hosts. It is also the reply to the last ping of its receiver.
 * Later versions may append fields.
 *
 * @param epoch the random number of the sender's process; never 0
 * @param sentAt the send time on the sender's clock
 * @param echoEpoch the epoch of the last ping that the sender has received, or 0
 * @param echoSentAt the send time of that ping
 * @param ledHash the hash of the groups that the sender leads and the receiver replicates
 * @param flags {@link #DRAINING}, {@link #DECOMMISSIONING}, {@link #RESTARTING}, {@link
 *     #DISK_FULL}, {@link #DISK_SLOW} and {@link #CATCHING_UP}
 * @param sender the sender's address and priority
 */
record Ping(
    long epoch,
    long sentAt,
    long echoEpoch,
    long echoSentAt,
    long ledHash,
    int leaders,
    int replicas,
    int flags,
    int electionTimeoutMs,
    int clockDriftMaxPercent,
    Member sender,
    Traits traits,
    States states) {
  /**
   * The counted size of the sender's states, and their limits.
   *
   * @param unreported by how much the sender's leaders have grown the states of each node that no
   *     longer reports them
   */
  record States(StateBytes size, StateBytes limits, Map<String, StateBytes> unreported) {
    private static final int PAIR_BYTES = 2 * Long.BYTES;

    private byte[] encode() {
      int length = 2 * PAIR_BYTES + Short.BYTES;
      for (String nodeId : unreported.keySet()) {
        length += Short.BYTES + nodeId.getBytes(StandardCharsets.UTF_8).length + PAIR_BYTES;
      }
      ByteBuffer out = ByteBuffer.allocate(length);
      out.putLong(size.heap()).putLong(limits.heap());
      out.putLong(size.total()).putLong(limits.total()).putShort((short) unreported.size());
      unreported.forEach(
          (nodeId, growth) -> {
            byte[] id = nodeId.getBytes(StandardCharsets.UTF_8);
            out.putShort((short) id.length).put(id).putLong(growth.heap()).putLong(growth.total());
          });
      return out.array();
    }

    /** Earlier releases end before the counts of the heap, or after them. */
    private static States decode(ByteBuffer in) {
      long heap = in.hasRemaining() ? in.getLong() : 0;
      long heapMax = in.hasRemaining() ? in.getLong() : 0;
      if (!in.hasRemaining()) {
        return new States(new StateBytes(heap, 0), new StateBytes(heapMax, 0), Map.of());
      }
      StateBytes size = new StateBytes(heap, in.getLong());
      StateBytes limits = new StateBytes(heapMax, in.getLong());
      Map<String, StateBytes> unreported = new TreeMap<>();
      for (int left = Short.toUnsignedInt(in.getShort()); left > 0; left--) {
        unreported.put(text(in), new StateBytes(in.getLong(), in.getLong()));
      }
      return new States(size, limits, unreported);
    }
  }

  /**
   * The facts that rarely change.
   *
   * @param cluster the identity of the sender's cluster, or 0
   * @param zone the sender's zone, or null
   */
  record Traits(long cluster, int groupsMax, String zone) {
    private static Traits decode(ByteBuffer in) {
      long cluster = in.getLong();
      int groupsMax = in.getInt();
      String zone = text(in);
      return new Traits(cluster, groupsMax, zone.isEmpty() ? null : zone);
    }
  }

  static final int DRAINING = 1;
  static final int DECOMMISSIONING = 1 << 1;
  static final int RESTARTING = 1 << 2;
  static final int DISK_FULL = 1 << 3;
  static final int DISK_SLOW = 1 << 4;
  static final int CATCHING_UP = 1 << 5;

  private static final int FIXED_BYTES = 77;

  byte[] encode() {
    byte[] host = sender.getHost().getBytes(StandardCharsets.UTF_8);
    byte[] zone = Objects.requireNonNullElse(traits.zone(), "").getBytes(StandardCharsets.UTF_8);
    byte[] counts = states.encode();
    return ByteBuffer.allocate(FIXED_BYTES + host.length + zone.length + counts.length)
        .put(HostFrame.PING)
        .putLong(epoch)
        .putLong(sentAt)
        .putLong(echoEpoch)
        .putLong(echoSentAt)
        .putLong(ledHash)
        .putInt(leaders)
        .putInt(replicas)
        .put((byte) flags)
        .putInt(electionTimeoutMs)
        .putInt(clockDriftMaxPercent)
        .put((byte) sender.getPriority())
        .putShort((short) sender.getPort())
        .putShort((short) host.length)
        .put(host)
        .putLong(traits.cluster())
        .putInt(traits.groupsMax())
        .putShort((short) zone.length)
        .put(zone)
        .put(counts)
        .array();
  }

  /**
   * Decodes a frame.
   *
   * @param before the sender's previous ping, whose address is reused if unchanged; or null
   * @return null if the frame is malformed
   */
  static Ping decode(String from, byte[] frame, Ping before) {
    ByteBuffer in = ByteBuffer.wrap(frame, 1, frame.length - 1);
    try {
      return new Ping(
          in.getLong(),
          in.getLong(),
          in.getLong(),
          in.getLong(),
          in.getLong(),
          in.getInt(),
          in.getInt(),
          in.get(),
          in.getInt(),
          in.getInt(),
          sender(from, in, before == null ? null : before.sender()),
          Traits.decode(in),
          States.decode(in));
    } catch (BufferUnderflowException | IllegalArgumentException malformed) {
      return null;
    }
  }

  private static Member sender(String from, ByteBuffer in, Member before) {
    int priority = in.get();
    int port = Short.toUnsignedInt(in.getShort());
    String host = text(in);
    boolean isSame =
        before != null
            && before.getHost().equals(host)
            && before.getPort() == port
            && before.getPriority() == priority;
    return isSame ? before : new Member(from, host, port, priority);
  }

  private static String text(ByteBuffer in) {
    byte[] bytes = new byte[Short.toUnsignedInt(in.getShort())];
    in.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
