package io.vertxraft.protocol;

import static io.vertxraft.impl.text.Text.format;

/**
 * The reply to a {@link SnapshotRequest}.
 *
 * @param requestId the id of the request
 * @param outcome whether the request succeeded
 * @param data the chunk or manifest; after a failure, the reason as UTF-8 text
 * @param deflated whether {@code data} is deflated
 * @param length uncompressed size of {@code data}
 */
public record SnapshotReply(
    long requestId, Outcome outcome, byte[] data, boolean deflated, int length) implements PeerRpc {
  /** The outcome of a request. */
  public enum Outcome {
    /** The reply contains the data. */
    OK,
    /**
     * The member does not have the snapshot, or has deleted it; the requester must find another.
     */
    NOT_FOUND,
    /** The member cannot read the snapshot at present. */
    FAILED
  }

  /** Returns the outcome and size, but never the content. */
  @Override
  public String toString() {
    return format(
        "SnapshotReply[requestId=%d, %s, %dB of %dB]", requestId, outcome, data.length, length);
  }
}
