package io.vertxraft.protocol;

import static io.vertxraft.impl.text.Text.format;

/**
 * A member's own view of the group.
 *
 * @param requestId the id of the request
 * @param json the status as UTF-8 JSON, unless only the checksums were requested
 */
public record StatusReply(long requestId, byte[] json) implements PeerRpc {
  @Override
  public String toString() {
    return format("StatusReply[requestId=%d, %dB]", requestId, json.length);
  }
}
