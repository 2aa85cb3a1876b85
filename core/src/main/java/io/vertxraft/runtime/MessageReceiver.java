package io.vertxraft.runtime;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftStatus;
import io.vertxraft.consensus.Mark;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.client.CallTerms;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.impl.peer.PeerList;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.PeerRpc;
import io.vertxraft.protocol.RaftMessage;
import io.vertxraft.protocol.ReadIndexReply;
import io.vertxraft.protocol.ReadIndexRequest;
import io.vertxraft.protocol.SnapshotReply;
import io.vertxraft.protocol.SnapshotRequest;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.protocol.VoteReply;
import io.vertxraft.runtime.admin.AdminRequests;
import io.vertxraft.runtime.admin.BootstrapCalls;
import io.vertxraft.runtime.admin.EntrySkipCalls;
import io.vertxraft.runtime.admin.ForwardDrain;
import io.vertxraft.runtime.admin.PurgeCalls;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.command.CommandEncoder;
import io.vertxraft.runtime.command.ForwardReplies;
import io.vertxraft.runtime.command.PendingProposals;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.divergence.ChecksumReport;
import io.vertxraft.runtime.health.PeerContacts;
import io.vertxraft.runtime.identity.MemberIdentity;
import io.vertxraft.runtime.identity.StartupHandshake;
import io.vertxraft.runtime.membership.ChangeOutcomes;
import io.vertxraft.runtime.membership.MembershipSubsystem;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.runtime.peers.PeerCalls;
import io.vertxraft.runtime.peers.PeerClocks;
import io.vertxraft.runtime.read.ReadRouter;
import io.vertxraft.runtime.recovery.MemberRole;
import io.vertxraft.runtime.snapshot.SnapshotExecutor;
import io.vertxraft.spi.StorageException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Dispatches messages from peers: Raft messages to the consensus core, and RPC requests and replies
 * to their components. Confined to the node's context.
 */
public final class MessageReceiver {
  /**
   * The request id of the unsolicited status that a member sends when it shuts down. No request
   * uses this id.
   */
  static final long FAREWELL = 0;

  private final MemberContext parts;
  private final PendingProposals proposals;
  private final Applier applier;
  private final SnapshotExecutor snapshots;
  private final StartupHandshake handshake;
  private final MemberIdentity identity;
  private final PeerContacts contacts;
  private final MemberNotices notices;
  private final Supplier<RaftStatus> status;
  private final CommandEncoder encoder;
  private final HostedMember hosted;
  private final ReadRouter reads;
  private final EntrySkipCalls skips;
  private final PurgeCalls purges;
  private final MembershipSubsystem membership;
  private final PeerCalls peers;
  private final Function<JsonObject, Future<JsonObject>> admin;

  MessageReceiver(
      MemberContext parts,
      Subsystems systems,
      NodeCalls calls,
      MemberNotices notices,
      HostedMember hosted,
      Supplier<RaftStatus> status) {
    this.parts = parts;
    this.proposals = calls.proposals();
    this.applier = systems.applier();
    this.snapshots = systems.snapshots();
    this.handshake = systems.identity().handshake();
    this.identity = systems.identity().own();
    this.contacts = systems.health().contacts();
    this.notices = notices;
    this.hosted = hosted;
    this.reads = systems.reads().router();
    this.skips = systems.admin().skips();
    this.purges = systems.admin().purges();
    this.membership = systems.membership();
    this.peers = parts.peers();
    this.admin = calls.admin();
    this.status = status;
    this.encoder = new CommandEncoder(parts.options());
  }

  /** Handles a message from a peer. Messages that arrive before the start are dropped. */
  public void receive(String from, Origin origin, Message message) {
    if (peers.isBound()
        && handshake.admits(from, origin, message)
        && parts.addresses().admits(from, message)) {
      contacts.heard(from, origin);
      if (message instanceof VoteReply vote) {
        notices.voteReceived(from, vote);
      }
      identity.heard(from, origin, message);
      dispatch(from, origin, message);
    }
  }

  /** Handles the transport's report that a peer's process appears to have exited. */
  public void gone(String peer) {
    // The host paces this report for its quiescent replicas.
    if (peers.isBound() && !hosted.isQuiescent()) {
      parts.host().step(raft -> raft.gone(peer, parts.scheduler().nanoTime()));
    }
  }

  private void dispatch(String from, Origin origin, Message message) {
    if (message instanceof AppendEntries entries && !admits(entries)) {
      // Drop the message as if it had been lost; the leader retries.
      return;
    }
    boolean isOfLeader = message instanceof Heartbeat || message instanceof InstallSnapshot;
    StorageException conflict = isOfLeader ? MemberRole.conflict(parts.core(), message) : null;
    if (conflict != null && ((RaftMessage) message).term() >= parts.core().term()) {
      parts.failed().accept(conflict);
    } else if (message instanceof RaftMessage raftMessage) {
      long now = parts.scheduler().nanoTime();
      parts.host().step(raft -> raft.receive(from, origin, raftMessage, now));
    } else if (message instanceof PeerRpc rpc && parts.core().answers(from)) {
      hosted.exchanged(rpc);
      dispatchRpc(from, origin, rpc);
    }
  }

  private boolean admits(AppendEntries message) {
    try {
      return applier.admits(message);
    } catch (IllegalStateException e) {
      parts.failed().accept(e);
      return false;
    }
  }

  private void dispatchRpc(String from, Origin origin, PeerRpc message) {
    if (message instanceof IntroductionRequest request) {
      contacts.stopped(from, false);
      peers.peerCloses(from, 0);
      handshake.answer(from, origin, request);
    } else if (message instanceof ForwardRequest request) {
      forwarded(from, origin, request);
    } else if (message instanceof ReadIndexRequest request) {
      reads.ask(
          request.lease(),
          index ->
              peers.send(
                  from,
                  new ReadIndexReply(
                      request.requestId(),
                      index >= 0,
                      Math.max(0, index),
                      parts.core().leaderId())));
    } else if (message instanceof StatusRequest request) {
      peers.send(from, new StatusReply(request.requestId(), status(request)));
    } else if (message instanceof StatusReply reply && reply.requestId() == FAREWELL) {
      contacts.stopped(from, true);
      peers.peerCloses(from, parts.electionTimeoutNanos());
      long now = parts.scheduler().nanoTime();
      parts.host().step(raft -> raft.leadership().leaves(from, now));
    } else if (message instanceof SnapshotRequest request) {
      snapshots.serve(from, request);
    } else if (message instanceof SnapshotReply reply) {
      snapshots.answered(from, reply);
    } else {
      peers.answered(from, message);
    }
  }

  private byte[] status(StatusRequest request) {
    if (request.checksumsOnly()) {
      return ChecksumReport.encode(status.get());
    }
    return (request.membersOnly() ? members() : status.get().toJson()).toBuffer().getBytes();
  }

  /** Returns the part of the status that describes the membership, with the time. */
  private JsonObject members() {
    RaftCore core = parts.core();
    JsonObject answer = ChangeOutcomes.addTo(new JsonObject(), core);
    PeerClocks.addTo(answer, parts.scheduler().wallMillis());
    long index = core.log().memberships().committedIndex(core.commitIndex());
    return PeerList.addTo(answer, CurrentMembers.of(parts.options(), core), index, this::inUse);
  }

  private Member inUse(Member recorded) {
    return membership.located(parts.addresses().found(recorded));
  }

  /**
   * Handles a forwarded request. Duplicates are not answered, and neither are requests for a term
   * that this node led before a restart, because it may have appended them then. Without a reply,
   * the sender reports an unknown outcome.
   */
  private void forwarded(String from, Origin origin, ForwardRequest request) {
    if (!peers.isNew(from, request)) {
      parts.probe().reached(Mark.FORWARD_REPEATED);
      return;
    }
    if (!AdminRequests.isAdmin(request) && !parts.core().hasWonSinceStart(request.term())) {
      return;
    }
    if (!parts.core().takesCommandsOf(from, origin)) {
      refuseNonMember(from, request);
    } else {
      CallStages stages = CallStages.begin(parts.scheduler());
      passOn(from, request, stages)
          .onComplete(
              done ->
                  peers.send(
                      from,
                      done.succeeded()
                          ? ForwardReplies.applied(request.requestId(), done.result(), stages)
                          : ForwardReplies.failed(request.requestId(), done.cause(), stages)));
    }
  }

  /**
   * Rejects a non-member's command. A membership change gets no reply, because it may be a
   * duplicate of the one that removed its sender.
   */
  private void refuseNonMember(String from, ForwardRequest request) {
    if (request.type() != EntryType.CONFIGURATION) {
      String why =
          format(
              "%s is not a member of the group, so %s refuses its commands: add it, or send them to a member",
              from, parts.core().nodeId());
      peers.send(
          from,
          ForwardReplies.failed(
              request.requestId(),
              new Rejected(Rejected.Reason.NOT_LEADER, why, parts.core().leaderId())));
    }
  }

  private Future<Buffer> passOn(String from, ForwardRequest request, CallStages stages) {
    try {
      if (request.type() == EntryType.CONFIGURATION) {
        return membership.requests().passedOn(request.command());
      }
      if (AdminRequests.isAdmin(request)) {
        return AdminRequests.answer(
            request.command(), call -> administer(from, request.term(), call));
      }
      if (isSkip(request)) {
        Envelope decision = Envelope.ofPayload(request.command());
        return skips
            .decide(decision.sequence(), decision.acknowledged())
            .map(skipped -> Buffer.buffer());
      }
      if (proposals.isFailed()) {
        // This member has failed, but the command was certainly not appended, so reject it.
        return Future.failedFuture(
            Rejections.notLeader(parts.options().getNodeId(), parts.core().leaderId()));
      }
      byte[] entry = encoder.passedOn(request.type(), request.command());
      return proposals.passedOn(
          from,
          entry,
          request.term(),
          new CallTerms(request.callTimeoutMs(), request.overflows()),
          stages);
    } catch (RaftException | CorruptEntryException e) {
      return Future.failedFuture(e);
    }
  }

  private Future<JsonObject> administer(String from, long term, JsonObject call) {
    if (BootstrapCalls.isPoll(call)) {
      return BootstrapCalls.answer(parts, call);
    }
    if (PurgeCalls.isPoll(call)) {
      return purges.answer(call);
    }
    return ForwardDrain.isPoll(call)
        ? ForwardDrain.answer(parts.core(), peers, from, term)
        : admin.apply(call);
  }

  private static boolean isSkip(ForwardRequest request) {
    return request.type() == EntryType.ENVELOPE && Envelope.isSkip(request.command(), 0);
  }
}
