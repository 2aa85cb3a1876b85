package io.vertxraft.cluster.impl.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.host.Voter;
import java.util.UUID;

/**
 * A hash of the cluster id, which ends a node's registration. It has three bytes, because earlier
 * releases would read four as one of the {@link VoterAddresses}.
 */
record ClusterTag(int hash) {
  private static final int BYTES = 3;

  static ClusterTag of(CoordinationOptions options) {
    byte[] clusterId = Voter.channelOptions(options).getClusterId().getBytes(UTF_8);
    return new ClusterTag(UUID.nameUUIDFromBytes(clusterId).hashCode() & 0xFF_FFFF);
  }

  void appendTo(Buffer registration) {
    registration.appendMedium(hash);
  }

  /** Returns whether a registration has another tag. That of an earlier release has none. */
  boolean differsFrom(Bytes registration) {
    Buffer bytes = registration.toBuffer();
    int appended = bytes.length() - new NodeInfo().readFromBuffer(0, bytes);
    return appended % Integer.BYTES == BYTES
        && bytes.getUnsignedMedium(bytes.length() - BYTES) != hash;
  }
}
