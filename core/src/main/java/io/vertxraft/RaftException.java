package io.vertxraft;

import io.vertx.core.VertxException;

/**
 * The failure of a call. The subclass indicates whether a retry is safe:
 *
 * <ul>
 *   <li>{@link Rejected}: the command definitely takes no effect. A read changes nothing, so its
 *       outcome is never unknown.
 *   <li>{@link Unknown}: the command may have been applied, or may be applied later.
 *   <li>{@link Fatal}: this member can no longer serve.
 * </ul>
 *
 * <table>
 *   <caption>Failure reasons and retry guidance</caption>
 *   <tr><th>outcome</th><th>reason</th><th>condition</th><th>retry</th></tr>
 *   <tr><td>Rejected</td><td>NOT_LEADER</td><td>no leader is known, or forwarding is disabled
 *       </td><td>yes: on {@link #leaderId()}, or here after a delay</td></tr>
 *   <tr><td>Rejected</td><td>OVERLOADED</td><td>an in-flight limit is reached</td>
 *       <td>yes, with backoff; a command stream does this automatically</td></tr>
 *   <tr><td>Rejected</td><td>STORAGE_FULL</td><td>the leader is low on disk space</td>
 *       <td>yes, once space is available</td></tr>
 *   <tr><td>Rejected</td><td>STATE_FULL</td><td>the state would exceed its limit</td>
 *       <td>yes, after a deletion or with a larger heap</td></tr>
 *   <tr><td>Rejected</td><td>RECOVERING, TIMEOUT</td><td>a read could not be served</td>
 *       <td>yes, here or on another member</td></tr>
 *   <tr><td>Rejected</td><td>SHUTTING_DOWN</td><td>the node is closing</td>
 *       <td>yes, on another member</td></tr>
 *   <tr><td>Rejected</td><td>TOO_LARGE</td><td>the command exceeds commandBytesMax</td>
 *       <td>no: send smaller commands</td></tr>
 *   <tr><td>Rejected</td><td>SESSION_EXPIRED</td><td>the session has expired</td>
 *       <td>yes, in a new session</td></tr>
 *   <tr><td>Rejected</td><td>TERM_ENDED</td><td>the {@linkplain
 *       ApplyOptions#getExpectedTerm() expected term} is over</td>
 *       <td>no: first check that the command is still valid</td></tr>
 *   <tr><td>Rejected</td><td>TRANSFER_FAILED</td><td>leadership was not transferred</td>
 *       <td>yes: this member or another one is the leader</td></tr>
 *   <tr><td>Rejected</td><td>SKIPPED</td><td>the state machine failed on the command, and an
 *       operator skipped it</td><td>no: it would fail again</td></tr>
 *   <tr><td>Rejected</td><td>SKIP_REFUSED</td><td>{@link RaftNode#skipEntry} changed nothing
 *       </td><td>when the stated cause is fixed</td></tr>
 *   <tr><td>Rejected</td><td>MEMBERSHIP_BUSY</td><td>another membership change is in progress</td>
 *       <td>yes, later</td></tr>
 *   <tr><td>Rejected</td><td>MEMBERSHIP_REFUSED, MEMBERSHIP_ENDED</td><td>the membership is
 *       unchanged</td><td>when the stated cause is fixed</td></tr>
 *   <tr><td>Rejected</td><td>INVALID_COMMAND</td><td>the command is malformed</td>
 *       <td>no: correct the command or its codec</td></tr>
 *   <tr><td>Rejected</td><td>VERSION_UNSUPPORTED</td><td>a member runs an older application version
 *       </td><td>when all members are upgraded</td></tr>
 *   <tr><td>Rejected</td><td>DIVERGED</td><td>this member's state differs from the majority's</td>
 *       <td>yes, on another member</td></tr>
 *   <tr><td>Rejected</td><td>REPAIR_FAILED</td><td>the state was not replaced</td>
 *       <td>when the stated cause is fixed</td></tr>
 *   <tr><td>Rejected</td><td>GROUP_NOT_FOUND, GROUP_DESTROYED</td><td>the group does not exist</td>
 *       <td>after creating the group</td></tr>
 *   <tr><td>Rejected</td><td>GROUP_EXISTS, NODE_UNAVAILABLE, HOST_FULL</td><td>no replica was
 *       created or moved</td><td>when the stated cause is fixed</td></tr>
 *   <tr><td>Unknown</td><td>LEADERSHIP_LOST, DEADLINE, NODE_STOPPED, FORWARD_LOST</td><td>the
 *       command was appended or sent, but no result arrived</td><td>a {@link RaftSession} retries
 *       automatically; otherwise call {@link RaftNode#resolve} if {@link Unknown#index()} is known,
 *       or make commands idempotent</td></tr>
 *   <tr><td>Unknown</td><td>SESSION_EXPIRED</td><td>the session ended before the reply arrived</td>
 *       <td>read the state to find the outcome</td></tr>
 *   <tr><td>Unknown</td><td>REPLY_FORGOTTEN</td><td>the command was applied once, but its reply
 *       was evicted</td><td>no: read the state to find the result</td></tr>
 *   <tr><td>Fatal</td><td></td><td>this member's storage or state machine has failed</td>
 *       <td>on another member; commands in flight may have been replicated</td></tr>
 * </table>
 *
 * <p>Instances have no stack trace, because they are expected outcomes that can occur at high
 * rates.
 */
public abstract sealed class RaftException extends VertxException {
  private static final long serialVersionUID = 1L;

  private final String leaderId;

  private RaftException(String message, String leaderId, Throwable cause) {
    super(message, cause, true);
    this.leaderId = leaderId;
  }

  /** Returns the leader known to the member that reported the failure, or null. */
  public String leaderId() {
    return leaderId;
  }

  /** Returns the name of the subclass's reason, as a machine-readable code. */
  public abstract String reasonName();

  /** The command has definitely not taken effect, and never will. */
  public static final class Rejected extends RaftException {
    private static final long serialVersionUID = 1L;

    /** The reasons for a rejection. */
    public enum Reason {
      /** This member is not the leader and could not or may not forward; see the leader hint. */
      NOT_LEADER,
      /** An in-flight limit is reached. Retry with backoff. */
      OVERLOADED,
      /** The node is closing or closed. */
      SHUTTING_DOWN,
      /** The command exceeds {@code commandBytesMax}. */
      TOO_LARGE,
      /** The leader is low on disk space. It accepts commands again once space is available. */
      STORAGE_FULL,
      /** This member cannot serve reads until it has replayed its log. */
      RECOVERING,
      /** A read timed out. */
      TIMEOUT,
      /** The leadership transfer failed; the message gives the cause. */
      TRANSFER_FAILED,
      /**
       * The session has expired or was closed, and this command was not applied. Open a new one.
       */
      SESSION_EXPIRED,
      /**
       * An operator skipped the command because the state machine failed on it. It was not applied
       * and never will be.
       */
      SKIPPED,
      /** {@link RaftNode#skipEntry} did not skip the entry; the message gives the cause. */
      SKIP_REFUSED,
      /** The command's {@linkplain ApplyOptions#getExpectedTerm() expected term} is over. */
      TERM_ENDED,
      /** Another membership change is in progress. Retry later. */
      MEMBERSHIP_BUSY,
      /** The membership change is not allowed; the message gives the cause and the remedy. */
      MEMBERSHIP_REFUSED,
      /** The membership change was cancelled or aborted, and the membership is unchanged. */
      MEMBERSHIP_ENDED,
      /**
       * The state machine's {@link CommandValidator} has refused the command, or a member's model
       * cannot decode the query.
       */
      INVALID_COMMAND,
      /** The command needs an application version that the named members do not support. */
      VERSION_UNSUPPORTED,
      /** This member's state differs from the majority's, or is being repaired. Use another. */
      DIVERGED,
      /** {@link RaftNode#repairReplica()} has not replaced the state; the message says why. */
      REPAIR_FAILED,
      /** The session table is full, and its {@link OverflowPolicy} refuses further sessions. */
      SESSIONS_FULL,
      /** An operator has put the group into {@linkplain RaftNode#setReadOnly read-only mode}. */
      READ_ONLY,
      /** No node of the cluster holds a group of this id. */
      GROUP_NOT_FOUND,
      /** The group has been destroyed, and its data is gone. */
      GROUP_DESTROYED,
      /** The id belongs to a group that was created with other replicas or options. */
      GROUP_EXISTS,
      /** A node that must take part in creating or moving a replica does not answer. */
      NODE_UNAVAILABLE,
      /** A node hosts {@link RaftHostOptions#getGroupsMax() groupsMax} groups. */
      HOST_FULL,
      /**
       * The write of a transactional model would grow its state beyond the {@linkplain
       * RaftOptions#getStateBytesMax() limit}, so it is undone. Writes that do not grow it succeed.
       */
      STATE_FULL
    }

    private final Reason reason;
    private final long backlogMs;

    /** Creates the exception. */
    public Rejected(Reason reason, String message, String leaderId) {
      super(message, leaderId, null);
      this.reason = reason;
      this.backlogMs = 0;
    }

    /** Creates an {@link Reason#OVERLOADED} rejection with a positive {@link #backlogMs()}. */
    public Rejected(String message, long backlogMs) {
      super(message, null, null);
      this.reason = Reason.OVERLOADED;
      this.backlogMs = backlogMs;
    }

    /**
     * Returns the milliseconds of work that the leader had queued, if that is why it has rejected
     * the command; otherwise 0. Clients and sessions do not retry such a rejection.
     */
    public long backlogMs() {
      return backlogMs;
    }

    /** Returns the reason for the rejection. */
    public Reason reason() {
      return reason;
    }

    @Override
    public String reasonName() {
      return reason.name();
    }
  }

  /** The outcome is unknown: the command may have been, or may still be, committed and applied. */
  public static final class Unknown extends RaftException {
    private static final long serialVersionUID = 1L;

    /** The reasons for an unknown outcome. */
    public enum Reason {
      /** Leadership was lost after the command was appended. */
      LEADERSHIP_LOST,
      /** The deadline passed. */
      DEADLINE,
      /** The node was closed. */
      NODE_STOPPED,
      /** The command was forwarded, but no response arrived. */
      FORWARD_LOST,
      /** The command was applied once, but its cached reply has been evicted. */
      REPLY_FORGOTTEN,
      /** The session ended after the command was sent and before the reply arrived. */
      SESSION_EXPIRED
    }

    private final Reason reason;
    private final long term;
    private final long index;

    /** Creates the exception for a command whose log position is unknown. */
    public Unknown(Reason reason, String message, String leaderId) {
      this(reason, message, leaderId, 0, 0);
    }

    /**
     * Creates the exception for a command that was appended.
     *
     * @param term the term of its entry; 0 if unknown
     * @param index the index of its entry; 0 if unknown
     */
    public Unknown(Reason reason, String message, String leaderId, long term, long index) {
      super(message, leaderId, null);
      this.reason = reason;
      this.term = term;
      this.index = index;
    }

    /** Returns the term of the command's entry, for {@link RaftNode#resolve}; 0 if unknown. */
    public long term() {
      return term;
    }

    /** Returns the index of the command's entry; 0 if unknown. */
    public long index() {
      return index;
    }

    /** Returns why the outcome is unknown. */
    public Reason reason() {
      return reason;
    }

    @Override
    public String reasonName() {
      return reason.name();
    }
  }

  /** This member's storage or state machine has failed. The member serves only its status. */
  public static final class Fatal extends RaftException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. */
    public Fatal(String message, Throwable cause) {
      super(message, null, cause);
    }

    @Override
    public String reasonName() {
      return "FATAL";
    }
  }
}
