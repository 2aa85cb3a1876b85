package io.vertxraft.peer.impl;

import io.vertxraft.impl.logging.RateLimitedLog;
import io.vertxraft.peer.PeerTransportOptions;
import java.lang.System.Logger;

/**
 * The state that all streams of one transport share.
 *
 * @param options the options of the transport
 * @param groups the groups that the node has joined
 * @param counters the counters of the transport
 * @param log the log for warnings that a remote caller can trigger
 * @param denyList the certificates that are refused
 */
public record TransportParts(
    PeerTransportOptions<?> options,
    GroupRegistry groups,
    TransportCounters counters,
    RateLimitedLog log,
    DenyList denyList) {
  /** Creates parts with the deny list that the options name. */
  public TransportParts(
      PeerTransportOptions<?> options,
      GroupRegistry groups,
      TransportCounters counters,
      RateLimitedLog log) {
    this(options, groups, counters, log, new DenyList(options.getDenyListPath()));
  }

  /** Returns the same state with other options. */
  public TransportParts with(PeerTransportOptions<?> other) {
    return new TransportParts(other, groups, counters, log, denyList);
  }

  /** Creates the parts of a new transport, which has not joined any group. */
  public static TransportParts of(PeerTransportOptions<?> options, Logger logger) {
    ProtobufRuntime.require();
    return new TransportParts(
        options, new GroupRegistry(), new TransportCounters(), new RateLimitedLog(logger));
  }
}
