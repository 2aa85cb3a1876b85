package io.vertxraft.coordination.impl.client;

import io.vertxraft.SessionOptions;
import io.vertxraft.coordination.CoordinationOptions;

/** The identity and the timeouts of a client; see {@link CoordinationOptions}. */
public record ClientSettings(
    String cluster,
    String nodeId,
    String nodeName,
    boolean clustered,
    long sessionTimeoutMs,
    long keepAliveIntervalMs,
    long stopTimeoutMs,
    long callTimeoutMs,
    long joinTimeoutMs,
    long leaveTimeoutMs) {
  private static final long APPLY_TIMEOUT_MS_MAX = 86_400_000;

  /** Takes the settings from options, whose {@code nodeName} defaults to the node id here. */
  public static ClientSettings of(CoordinationOptions options, String nodeId, boolean clustered) {
    return new ClientSettings(
        options.getClusterName(),
        nodeId,
        options.getNodeName() == null ? nodeId : options.getNodeName(),
        clustered,
        options.getSessionTimeoutMs(),
        options.getKeepAliveIntervalMs() == 0
            ? options.getSessionTimeoutMs() / 6
            : options.getKeepAliveIntervalMs(),
        options.getStopTimeoutMs() == 0
            ? options.getSessionTimeoutMs() * 3 / 10
            : options.getStopTimeoutMs(),
        options.getCallTimeoutMs(),
        options.getJoinTimeoutMs(),
        options.getLeaveTimeoutMs());
  }

  /** Returns the options for reads and feeds. */
  SessionOptions forClient() {
    return new SessionOptions()
        .setKeptMs(sessionTimeoutMs)
        .setKeepAliveIntervalMs(keepAliveIntervalMs)
        .setApplyTimeoutMs(callTimeoutMs)
        .setAttemptTimeoutMs(Math.max(500, Math.min(5_000, keepAliveIntervalMs)))
        .setRetryDelayMs(20)
        .setRetryDelayMaxMs(200);
  }

  /** Returns the options of the session, whose commands are retried for as long as it lives. */
  SessionOptions forSession() {
    return forClient().setApplyTimeoutMs(APPLY_TIMEOUT_MS_MAX);
  }
}
