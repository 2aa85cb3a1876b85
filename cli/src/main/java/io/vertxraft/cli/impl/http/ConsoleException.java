package io.vertxraft.cli.impl.http;

import io.vertxraft.cli.impl.ExitCodes;

/** A console is unreachable or rejected a request. The message includes the remedy. */
public final class ConsoleException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int exitCode;
  private boolean outcomeUnknown;
  private boolean groupRouteOfHost;

  public ConsoleException(int exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  public ConsoleException(int exitCode, String message, Throwable cause) {
    super(message, cause);
    this.exitCode = exitCode;
  }

  static ConsoleException unreachable(String message) {
    return new ConsoleException(ExitCodes.UNREACHABLE, message);
  }

  static ConsoleException refused(String message) {
    return new ConsoleException(ExitCodes.REFUSED, message);
  }

  /** Returns the failure of a group's route on a console of several groups. */
  static ConsoleException groupMissing(String message, boolean isHost) {
    ConsoleException missing = new ConsoleException(ExitCodes.USAGE, message);
    missing.groupRouteOfHost = isHost;
    return missing;
  }

  /** Returns whether the console is a host's, and has the requested route only for each group. */
  public boolean isGroupRouteOfHost() {
    return groupRouteOfHost;
  }

  /** Returns whether an action may have run, and so must not be repeated. */
  public boolean isOutcomeUnknown() {
    return outcomeUnknown;
  }

  /** Returns this failure as that of an action that may have run. */
  ConsoleException outcomeUnknown(String action) {
    ConsoleException unknown =
        new ConsoleException(
            ExitCodes.UNREACHABLE,
            "the outcome of "
                + action
                + " is unknown, so it was not repeated; check 'raftctl status' and the audit log. Cause: "
                + getMessage(),
            this);
    unknown.outcomeUnknown = true;
    return unknown;
  }

  /** Returns whether the request may be sent again, to any member. */
  public boolean isRetriable() {
    return exitCode == ExitCodes.UNREACHABLE && !outcomeUnknown;
  }

  public int exitCode() {
    return exitCode;
  }
}
