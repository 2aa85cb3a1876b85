package io.vertxraft;

import io.vertx.codegen.annotations.GenIgnore;
import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.runtime.node.RaftNodes;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import java.util.List;
import java.util.function.Function;

/**
 * A member of a Raft group.
 *
 * <p>All methods are thread-safe. Futures complete on the caller's Vert.x context if there is one,
 * otherwise on the node's context. Commands submitted from one context keep their order. On each
 * member, commands are applied and completed in log order.
 *
 * <p>After {@link #close()}, or after Vert.x is closed, calls still complete and do not throw.
 * {@link #status()} reports that the node has stopped. All other calls fail with {@link
 * RaftException.Rejected}; for commands and reads the reason is {@link
 * RaftException.Rejected.Reason#SHUTTING_DOWN}. Change feeds end.
 *
 * <p>A node is usually deployed in a {@link RaftVerticle}, which starts and closes it.
 */
@VertxGen
public interface RaftNode extends RaftCommands {
  /**
   * Creates a node without {@linkplain #start() starting} it. Storage and transport may be shared
   * with other groups in the process; the caller closes them after the node.
   *
   * <p>The node runs on the calling event loop, or on a new one if the caller is a worker, a
   * virtual thread or a non-Vert.x thread. It is closed automatically with the verticle that
   * creates it, and with Vert.x. A verticle that creates the node in its {@code start} method
   * shares an event loop with it, so its commands and replies need no thread switch.
   *
   * @param vertx the Vert.x instance that runs the node
   * @param options the node's identity, timeouts and limits
   * @param stateMachine the replicated application state. Each node needs a new instance, because
   *     the log is replayed from the start unless the state machine has {@linkplain
   *     StateMachine#durableAppliedIndex durable state}. A used instance is rejected when the node
   *     starts
   * @param storage the node's durable storage
   * @param transport the transport to the other members
   * @throws IllegalArgumentException if an option is invalid
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  static RaftNode create(
      Vertx vertx,
      RaftOptions options,
      StateMachine stateMachine,
      RaftStorage storage,
      Transport transport) {
    return RaftNodes.create(vertx, options, new StateMachineLife(stateMachine), storage, transport);
  }

  /** Returns the node's id. */
  String nodeId();

  /**
   * Opens storage and transport and starts participating in the group.
   *
   * @return completes when the node is running, possibly before it knows a leader. Fails if the
   *     node is closed: a node cannot be started twice
   */
  Future<Void> start();

  /**
   * Determines the outcome of a command that failed with {@link RaftException.Unknown}.
   *
   * <p>Waits until a leader has committed an entry of its own term, which decides the outcome of
   * all earlier entries.
   *
   * @param term {@link RaftException.Unknown#term()}, not 0
   * @param index {@link RaftException.Unknown#index()}, not 0
   * @return the outcome. Like a read, it may fail with {@link RaftException.Rejected} and is safe
   *     to retry
   */
  Future<CommandFate> resolve(long term, long index);

  /**
   * Opens a client session, whose commands are applied exactly once. The session ends when the node
   * is closed.
   *
   * @param options the session's timeouts and limits
   * @return the session; fails like {@link #apply(Buffer)}, after {@link
   *     SessionOptions#getApplyTimeoutMs()}
   * @throws IllegalArgumentException if an option is invalid
   */
  Future<RaftSession> session(SessionOptions options);

  /** Calls {@link #session(SessionOptions)} with default options. */
  default Future<RaftSession> session() {
    return session(new SessionOptions());
  }

  /**
   * Creates a client that calls this member directly. Its commands are applied exactly once, in a
   * session that opens on demand and is replaced when it expires. Calls are retried until their
   * deadline, so they wait for the node to start and for a leader to be elected.
   *
   * <p>The client is closed with the node, and with the calling verticle.
   *
   * @param options the timeouts and limits of its session
   * @throws IllegalArgumentException if an option is invalid
   */
  default RaftClient client(SessionOptions options) {
    throw new UnsupportedOperationException("this node does not support local clients");
  }

  /** Calls {@link #whileLeader(Function, DeploymentOptions)} with default options. */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  default LeaderTask whileLeader(Function<Long, Deployable> verticleOfTerm) {
    return whileLeader(verticleOfTerm, new DeploymentOptions());
  }

  /**
   * Deploys a verticle whenever this member is a serving leader, including now, and undeploys it
   * when the leadership ends. The next verticle starts only after the previous one has stopped. A
   * failed start is logged, and retried with backoff while the leadership lasts. The task ends with
   * the node, and with the calling verticle. It waits while the group is read-only as a copy.
   *
   * <p>A deposed leader learns of it late, so the verticles of two members can overlap. Fence their
   * commands with {@link ApplyOptions#setExpectedTerm}.
   *
   * @param verticleOfTerm creates a verticle for the leader's term; called on the caller's context
   * @param options the options of each deployment; copied
   * @throws IllegalArgumentException if the options ask for more than one instance
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  default LeaderTask whileLeader(
      Function<Long, Deployable> verticleOfTerm, DeploymentOptions options) {
    throw new UnsupportedOperationException("this node does not support leader tasks");
  }

  /**
   * Handles a request from a client that is not a member. Intended for client transports.
   *
   * @return the reply; never fails, because errors are part of the reply
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  Future<ClientReply> serve(ClientRequest request);

  /** Returns the current leader lease state. Never blocks; costs one clock read. */
  LeaderLease leaderLease();

  /**
   * Transfers leadership from this leader to another voter (Raft thesis, section 3.10). Commands
   * proposed during the transfer are queued and forwarded to the new leader; none is lost. The
   * leader of a {@code RaftModel} first lets its running tasks finish, as a stop does.
   *
   * @param nodeId the target voter
   * @return completes when {@code nodeId} is the leader. Fails with {@link RaftException.Rejected}
   *     if this member is not the leader, the target is not eligible, or the target is not elected
   *     in time; this member or another one is then the leader
   */
  Future<Void> transferLeadership(String nodeId);

  /**
   * Transfers leadership to the best candidate: highest priority, then most up-to-date log. Behaves
   * like {@link #transferLeadership(String)}, but completes when any other member is the leader.
   */
  Future<Void> transferLeadership();

  /**
   * Starts an election now. On the leader it transfers the leadership to the best successor. On a
   * follower it asks the leader to transfer the leadership to this member. On a member that knows
   * no leader it starts a pre-vote without waiting for the election timeout or for members of
   * higher priority. It never breaks a lease.
   *
   * @return completes when a leader is elected; fails with {@link RaftException.Rejected}
   */
  default Future<Void> triggerElection() {
    return Future.failedFuture(
        new UnsupportedOperationException("this node cannot trigger elections"));
  }

  /**
   * Returns a handle that administers a member of the group, which may be this one. For example,
   * {@code admin(leaderId).transferLeadership("n3")} works on a follower.
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  default MemberAdmin admin(String nodeId) {
    throw new UnsupportedOperationException("this node cannot administer other members");
  }

  /** Returns a copy of the options in force, including {@linkplain #reconfigure changes}. */
  default RaftOptions options() {
    throw new UnsupportedOperationException("this node does not report its options");
  }

  /**
   * Changes options of this member until it restarts: {@code electionTimeoutMs}, and of {@code
   * snapshots} the triggers, the retention limits and {@code saveTimeoutMs}.
   *
   * <p>Members may have different election timeouts, so they can be changed in any order. Leases
   * keep at most the length of the timeout at startup. While lease reads are in use, a shorter
   * timeout therefore speeds up failover only after a restart.
   *
   * @param changes the options to change, in the JSON form of {@link RaftOptions}
   * @return fails with {@link IllegalArgumentException}, and changes nothing, if an option is
   *     unknown, invalid or cannot change at runtime
   */
  default Future<Void> reconfigure(JsonObject changes) {
    return Future.failedFuture(
        new UnsupportedOperationException("this node cannot be reconfigured"));
  }

  /**
   * Turns the group's read-only mode on or off, through any member. The mode is replicated, so it
   * survives leader changes and restarts.
   *
   * <p>In read-only mode, commands are rejected with {@code READ_ONLY}. Reads, sessions, snapshots
   * and membership changes keep working, and the state machine still receives wake-ups and session
   * ends. The timers, tasks and expiry of a {@code RaftModel} wait; the leader first lets the
   * running tasks finish, as a stop does.
   *
   * @return completes when the leader has applied the change, and with it every earlier command;
   *     fails like {@link #apply}, or with {@code VERSION_UNSUPPORTED} if a member's release has no
   *     read-only mode
   */
  default Future<Void> setReadOnly(boolean readOnly) {
    return Future.failedFuture(
        new UnsupportedOperationException("this node does not support read-only mode"));
  }

  /**
   * Creates the group, like a file named {@code bootstrap} in the data directory. Call it once, on
   * any initial member, as an act of the operator and not at every start: it cannot tell a first
   * start from the loss of all disks.
   *
   * <p>Every initial member must run, be empty, and never have learned of a group; the call waits
   * 30 election timeouts for that. It then permits one election among exactly those storage
   * directories. It does nothing if the group exists, so it is safe to retry.
   *
   * @return true once the group is created, and false if it existed without this call. Fails with
   *     {@code NODE_UNAVAILABLE} if a member stays silent or is not empty, with {@code
   *     MEMBERSHIP_REFUSED} if the lists of initial members differ, or with {@link
   *     RaftException.Unknown} if the election was permitted and has not ended
   */
  default Future<Boolean> bootstrap() {
    return Future.failedFuture(
        new UnsupportedOperationException("this node cannot bootstrap a group on request"));
  }

  /**
   * Switches the group to the newest {@linkplain StateMachine#formatVersion() format version} that
   * any member supports, through any member. Afterwards a release without that version can neither
   * run a member nor join. Does nothing if the group already uses it, so it is safe to retry.
   *
   * @return the group's format version, once the leader has applied the switch; fails like {@link
   *     #apply}, or with {@code VERSION_UNSUPPORTED} and the names of the members that run an
   *     earlier release, do not answer or have not replayed their logs
   */
  default Future<Integer> finalizeUpgrade() {
    return Future.failedFuture(
        new UnsupportedOperationException("this node cannot finalize an upgrade"));
  }

  /**
   * Takes a snapshot of this member's state now, regardless of the time and size thresholds in
   * {@link SnapshotOptions}. The log is then compacted as far as retained snapshots and followers
   * allow.
   *
   * @return the result; a skipped snapshot reports the reason and compacts nothing. Fails if the
   *     state machine or the disk fails, if {@link SnapshotOptions#getSaveTimeoutMs()} elapses, or
   *     if a snapshot from the leader supersedes it. Fails with {@link RaftException.Rejected} if
   *     the node is not running
   */
  Future<SnapshotResult> snapshot();

  /**
   * Streams a backup of this member's state while the group keeps serving. The backup contains
   * every write that any member acknowledged before this call. May be called on any member, which
   * takes a snapshot unless its newest one is recent enough. At most four backups are open at a
   * time.
   *
   * @return the stream, once the snapshot is durable and verified; read it to its end or
   *     {@linkplain Backup#close() close} it. Fails like a linearizable {@link #read} or like
   *     {@link #snapshot()}, and with {@link UnsupportedOperationException} if the state machine or
   *     the storage does not support snapshots. It is always safe to retry
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  default Future<Backup> backup() {
    return backup(Consistency.LINEARIZABLE);
  }

  /**
   * Like {@link #backup()}, but with {@link Consistency#LOCAL} it needs no quorum and contains only
   * what this member has applied. All other levels are treated as linearizable.
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  default Future<Backup> backup(Consistency consistency) {
    return Future.failedFuture(
        new UnsupportedOperationException("this node does not support backups"));
  }

  /**
   * Compares the members' replies, and their {@linkplain StateMachine#stateChecksum() states}, at
   * one log index now. Any member may be asked. Members that differ react as they do after a
   * periodic check; see {@link RaftOptions#getDivergenceAction()}.
   *
   * @return one result per member, by node id; fails as {@link #apply} does if the check cannot be
   *     appended to the log
   */
  default Future<List<ReplicaResult>> checkReplicas() {
    return Future.failedFuture(
        new UnsupportedOperationException("this node does not support replica checks"));
  }

  /**
   * Replaces this member's state with a new snapshot of a member that agrees with the majority, and
   * deletes its own snapshots. Meanwhile this member rejects reads and does not lead.
   *
   * @return the source's node id, once the state is replaced; fails with {@link
   *     RaftException.Rejected.Reason#REPAIR_FAILED} if no member agrees with a majority
   */
  default Future<String> repairReplica() {
    return Future.failedFuture(
        new UnsupportedOperationException("this node does not support replica repair"));
  }

  /**
   * Like {@link #repairReplica()}, but trusts the given member's state whatever the checksums say.
   *
   * @param sourceId the member whose state is correct
   */
  default Future<String> repairReplica(String sourceId) {
    return Future.failedFuture(
        new UnsupportedOperationException("this node does not support replica repair"));
  }

  /**
   * Makes all members skip an entry on which the state machine has failed. The decision is
   * replicated through the log, so the replicas stay identical. May be called on any member, which
   * forwards it to the leader.
   *
   * <p>Only the entry on which the leader's own state machine has failed can be skipped (see {@link
   * RaftStatus#getFailure()}), and only if no other member has applied it. The state of a failed
   * state machine cannot be trusted, so restart the failed members afterwards; they rebuild their
   * state without the entry. The command's session receives {@link
   * RaftException.Rejected.Reason#SKIPPED} on every retry.
   *
   * @param index the entry's index
   * @param term the entry's term
   * @return completes when it is certain that no member will apply the entry. Fails with {@link
   *     RaftException.Rejected} if nothing has changed, and with {@link RaftException.Unknown} if
   *     the outcome is unknown, in which case the call should be retried
   */
  default Future<Void> skipEntry(long index, long term) {
    return Future.failedFuture(
        new UnsupportedOperationException("this node does not support skipping entries"));
  }

  /**
   * Returns the current and pending membership as the leader sees it, or this member's own view if
   * there is no leader.
   */
  default Future<Membership> membership() {
    return Future.failedFuture(
        new UnsupportedOperationException("this node does not support membership changes"));
  }

  /**
   * Adds, removes and replaces members while the group keeps serving. May be called on any member.
   * New members catch up before they vote, and removed members may be closed once the change is
   * complete. A change that has started is completed by the current leader, even if this member
   * fails.
   *
   * <p>The change is refused if too few of the future voters are storing entries; new voters are
   * assumed to be available. Start a new node with {@link RaftOptions#getAddress()} set, so that it
   * waits to be added.
   *
   * @return completes when the change is complete, or immediately for a {@linkplain
   *     MembershipChange#isDryRun() dry run}. Fails with {@link RaftException.Rejected} ({@code
   *     MEMBERSHIP_BUSY}, {@code MEMBERSHIP_REFUSED} or {@code MEMBERSHIP_ENDED}) if the membership
   *     is unchanged. Fails with {@link RaftException.Unknown} if there is no response within
   *     {@link RaftOptions#getApplyTimeoutMs()}, or if a later change hides the outcome; see {@link
   *     MembershipChange} for retries
   */
  default Future<MembershipReport> changeMembership(MembershipChange change) {
    return Future.failedFuture(
        new UnsupportedOperationException("this node does not support membership changes"));
  }

  /**
   * Cancels the pending membership change. This is possible until the voters change.
   *
   * @return completes when the previous membership is restored. Fails with {@link
   *     RaftException.Rejected} ({@code MEMBERSHIP_REFUSED}) if it is too late, and with {@link
   *     RaftException.Unknown} if the cancellation is not acknowledged within {@link
   *     RaftOptions#getApplyTimeoutMs()}
   */
  default Future<Void> cancelMembershipChange() {
    return Future.failedFuture(
        new UnsupportedOperationException("this node does not support membership changes"));
  }

  /** Returns a consistent view of this member's state and its knowledge of the group. */
  Future<RaftStatus> status();

  /**
   * Requests a member's status over the transport.
   *
   * @param nodeId any member of the group, including this one
   * @return the status; fails with {@link RaftException.Unknown} if the member does not respond
   *     within an election timeout
   */
  Future<RaftStatus> memberStatus(String nodeId);

  /**
   * Publishes an attribute in this member's {@linkplain RaftStatus#getAttributes() status}, which
   * the other members can read. Attributes are not replicated or persisted. May be called on any
   * thread, also before the start.
   *
   * @param name the attribute, such as {@link RaftStatus#CONSOLE_URL}
   * @param value its value, or null to remove it
   * @throws IllegalArgumentException if there would be more than 32 attributes, or the name and
   *     value together exceed 2,000 characters
   */
  default void advertise(String name, String value) {}

  /**
   * Returns the group's events of the last hours, as far as this member knows them: its own,
   * including those from before its last restart, and those received from other members through
   * {@link #memberStatus}. Routine events, such as snapshots, are omitted.
   *
   * @return up to 2,000 events, ordered by the wall clocks of the reporting members. The replicas
   *     of a host share 100,000 events, but each keeps at least 40
   */
  default Future<List<RaftEvent>> history() {
    return Future.succeededFuture(List.of());
  }

  /**
   * Subscribes to future events. Each call returns a new stream, whose handlers run on the caller's
   * context. A paused stream buffers the newest 1,000 events and drops older ones. The stream ends
   * only when the node is closed; a failure or removal of the member is reported as an event.
   */
  ReadStream<RaftEvent> events();

  /**
   * Returns a change feed of the commands that this member has applied, in log order: first from
   * the stored log, starting at {@code fromIndex}, then live. Use it for caches, projections and
   * search indexes. Each call returns a new stream, whose handlers run on the caller's context.
   *
   * <p>The stream reads the log on demand and buffers at most one batch, limited by {@link
   * RaftOptions#getAppendEntriesMax()} and {@link RaftOptions#getAppendBytesMax()}. It does not
   * delay log compaction: if unread entries are compacted, the stream fails with {@link
   * LogCompactedException}, which holds the first available index. {@link
   * SnapshotOptions#getRetainEntries()} controls how far back a feed can start.
   *
   * <p>A session command is emitted once, regardless of retries and restarts. Members record the
   * duplicate entries in their snapshots, up to a limit. A stream that reaches a session command
   * older than those records also fails with {@link LogCompactedException}.
   *
   * <p>The stream starts when this member has recovered, and ends when the node is closed. It fails
   * with {@link RaftException.Fatal} if the node fails, and with {@link RaftException.Rejected} if
   * the member is removed, is fenced, or discards its log to rejoin the group. The buffered batch
   * is delivered first, so a paused feed sees the end or failure when it resumes.
   *
   * @param fromIndex the first index to emit; the stream waits if the log is shorter. Command
   *     indexes have gaps, see {@link Command#index()}
   * @throws IllegalArgumentException if {@code fromIndex} is less than 1
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  ReadStream<Command> committed(long fromIndex);

  /**
   * Returns the current state followed by every later command, which is enough to build a cache or
   * projection and keep it up to date. The first item is the state machine's response to {@code
   * query}, with the log index that it reflects. The commands after that index follow, as in {@link
   * #committed}.
   *
   * <p>If unread commands are compacted because the reader is slow or paused, the stream does not
   * fail. It emits the state again and continues from there. Otherwise it behaves like {@link
   * #committed}.
   *
   * @param query passed to {@link StateMachine#query} each time the state is needed; must not be
   *     modified
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  default ReadStream<StateUpdate> follow(Buffer query) {
    throw new UnsupportedOperationException(
        "this node does not support feeds with an initial state");
  }

  /**
   * Returns the current state followed by the events that match a query. Unlike {@link #follow}, it
   * delivers what the state machine {@linkplain StateMachine#changes reports}, not the commands.
   * Each call returns a new stream, whose handlers run on the caller's context.
   *
   * <p>The first item is the result of a linearizable read of {@code query}, for which the stream
   * waits until there is a leader. The events after it follow in log order, each once. If the state
   * machine no longer has some of them, the stream emits the state again and continues from there.
   * While the log advances without a matching event, it emits a progress item about every second.
   *
   * <p>The stream reads on demand and buffers one page. Removing its handler stops it. It ends and
   * fails like {@link #committed}. It also fails if the state machine throws, if the member has
   * diverged, and if {@link RaftOptions#getWatchesMax()} other watches are waiting.
   *
   * @param query passed to {@link StateMachine#query} and {@link StateMachine#changes}; must not be
   *     modified
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  default ReadStream<WatchUpdate> watch(Buffer query) {
    throw new UnsupportedOperationException("this node does not support watches");
  }

  /**
   * Resumes a {@linkplain #watch(Buffer) watch}. It starts with the state only if events from
   * {@code fromIndex} on are no longer available.
   *
   * @param query as for {@link #watch(Buffer)}
   * @param fromIndex the first log index of interest: {@link WatchUpdate#currentIndex()} + 1
   * @throws IllegalArgumentException if {@code fromIndex} is less than 1
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  default ReadStream<WatchUpdate> watch(Buffer query, long fromIndex) {
    throw new UnsupportedOperationException("this node does not support watches");
  }

  /**
   * Reads entries from this member's log for inspection, including uncommitted entries that may
   * still be overwritten. Use {@link #committed} to follow applied commands.
   *
   * @param fromIndex the index of the first entry, at least 1
   * @param entriesMax the maximum number of entries, at least 1
   * @param bytesMax the maximum encoded size; the first entry is returned even if it is larger
   * @return the entries in order; empty if the log ends before {@code fromIndex}. Fails with {@link
   *     LogCompactedException} if the first entry has been compacted, and with {@link
   *     RaftException.Rejected} if the node is not running
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  default Future<List<LogRecord>> readLog(long fromIndex, int entriesMax, int bytesMax) {
    return Future.failedFuture(
        new UnsupportedOperationException("this node does not support reading its log"));
  }

  /**
   * Stops the node. It remains a member of the group; use {@link #changeMembership} to remove it.
   * Idempotent.
   *
   * <p>A leader first undeploys its {@linkplain #whileLeader leader tasks}, waiting at most 10
   * seconds. It then transfers leadership if another member can take over, waiting at most two
   * election timeouts. New commands and reads are then rejected. Those in flight get one election
   * timeout to complete, after which commands fail with {@link RaftException.Unknown}. The node
   * releases the group's share of storage and transport, but does not close them.
   *
   * @return completes after the last state machine call has ended, or after waiting 10 seconds for
   *     it. The state machine's resources, such as a database, may then be closed
   */
  Future<Void> close();
}
