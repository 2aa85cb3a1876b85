package io.vertxraft.runtime.node;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.RaftException;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.client.CallTerms;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.reads.ReadGate;
import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.runtime.NodeCalls;
import io.vertxraft.runtime.apply.Read;
import io.vertxraft.runtime.apply.SessionTable;
import io.vertxraft.runtime.command.CommandBodies;
import io.vertxraft.runtime.command.CommandEncoder;
import io.vertxraft.runtime.command.PendingProposals;
import io.vertxraft.runtime.feed.ChangeFeeds;
import io.vertxraft.runtime.membership.MemberPolls;
import io.vertxraft.runtime.read.PendingReads;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;

/**
 * Executes client requests, both local ones made through {@code RaftNode} and those received over
 * the network. May be called on any thread.
 */
final class ClientRequests {
  private final RaftOptions options;
  private final RaftScheduler scheduler;
  private final CommandEncoder encoder;
  private final PendingProposals proposals;
  private final PendingReads reads;
  private final ChangeFeeds feeds;
  private final MemberPolls memberPolls;

  ClientRequests(RaftOptions options, RaftScheduler scheduler, NodeCalls calls) {
    this.scheduler = scheduler;
    this.options = options;
    this.encoder = new CommandEncoder(options);
    this.proposals = calls.proposals();
    this.reads = calls.reads();
    this.feeds = calls.feeds();
    this.memberPolls = calls.memberPolls();
  }

  /**
   * Submits a single command outside a session, which is the common case.
   *
   * @param term the only term in which the command may be appended, or 0 for any
   */
  Future<Buffer> apply(Buffer command, long timeoutMs, long term) {
    try {
      return proposals.offer(encoder.command(command), timeoutMs, term);
    } catch (RaftException e) {
      return CallerFutures.failed(scheduler, e);
    }
  }

  /**
   * Executes a request. Fails with a {@link RaftException}, an {@link IllegalArgumentException} if
   * the request is malformed, or the state machine's failure for a query.
   */
  Future<Buffer> execute(ClientRequest request) {
    return execute(request, CallStages.NONE);
  }

  /** Like {@link #execute(ClientRequest)}, and records the stages of a command or query. */
  Future<Buffer> execute(ClientRequest request, CallStages stages) {
    return execute(request, stages, null);
  }

  /**
   * Like {@link #execute(ClientRequest, CallStages)}, and may answer a query before it returns.
   *
   * @param gate may be null
   */
  Future<Buffer> execute(ClientRequest request, CallStages stages, ReadGate gate) {
    try {
      return switch (request.kind()) {
        case READ -> read(request, stages, gate);
        case RESOLVE -> reads.offer(new Read.Place(request.sequence(), request.acknowledged()));
        case FEED, WATCH -> CallerFutures.bind(scheduler, feeds.serve(request));
        case MEMBERS -> CallerFutures.bind(scheduler, memberPolls.serve(request));
        default ->
            proposals.offer(
                entry(request), request.timeoutMs(), request.term(), CallTerms.of(request), stages);
      };
    } catch (RaftException e) {
      return CallerFutures.failed(scheduler, e);
    } catch (CorruptEntryException e) {
      return CallerFutures.failed(scheduler, new IllegalArgumentException(e.getMessage()));
    } catch (IllegalArgumentException e) {
      return CallerFutures.failed(scheduler, e);
    }
  }

  private Future<Buffer> read(ClientRequest request, CallStages stages, ReadGate gate) {
    Consistency consistency = Consistency.parse(request.consistency());
    Buffer reply = gate == null ? null : gate.answerNow(consistency, request.body(), stages);
    return reply == null
        ? reads.offerAttempt(consistency, request.body(), request.timeoutMs(), stages)
        : CallerFutures.bind(scheduler, Future.succeededFuture(reply));
  }

  private byte[] entry(ClientRequest request) {
    boolean inTerm =
        request.kind() == ClientRequest.Kind.COMMAND_IN_TERM
            || request.kind() == ClientRequest.Kind.COMMANDS_IN_TERM;
    if (inTerm != request.term() > 0) {
      throw new IllegalArgumentException(
          format("invalid request: kind %s cannot have term %d", request.kind(), request.term()));
    }
    return switch (request.kind()) {
      case COMMAND, COMMAND_IN_TERM ->
          request.sessionId() == 0 ? encoder.command(request.body()) : inSession(request, false);
      case COMMANDS, COMMANDS_IN_TERM -> {
        byte[] entry = inSession(request, true);
        CommandBodies.check(Envelope.ofUnsealed(entry));
        yield entry;
      }
      case OPEN_SESSION -> {
        if (request.sequence() < 1 || request.sequence() > SessionTable.KEPT_MS_MAX) {
          throw new IllegalArgumentException(
              format(
                  "the session timeout is %d ms, but must be between 1 and %d",
                  request.sequence(), SessionTable.KEPT_MS_MAX));
        }
        yield Envelope.openSession(
            new Envelope.SessionTerms(
                request.sequence(),
                options.getSessions().getCountMax(),
                options.getSessions().getReplyBytesMax()));
      }
      case KEEP_ALIVE -> news(Envelope.Kind.KEEP_ALIVE, request);
      case CLOSE_SESSION -> news(Envelope.Kind.CLOSE_SESSION, request);
      case READ, RESOLVE, FEED, WATCH, MEMBERS ->
          throw new IllegalArgumentException(request.kind() + " is not a command request");
    };
  }

  private byte[] inSession(ClientRequest request, boolean several) {
    byte[] entry =
        encoder.envelope(
            request.body(),
            several,
            request.sessionId(),
            request.sequence(),
            request.acknowledged());
    Envelope.follow(entry, request.after());
    return entry;
  }

  private static byte[] news(Envelope.Kind kind, ClientRequest request) {
    return Envelope.allocate(kind, false, false, request.sessionId(), 0, request.acknowledged(), 0);
  }
}
