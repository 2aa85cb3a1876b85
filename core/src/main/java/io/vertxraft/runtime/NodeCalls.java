package io.vertxraft.runtime;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.Probe;
import io.vertxraft.impl.client.ClientSession;
import io.vertxraft.impl.client.NetworkClient;
import io.vertxraft.impl.client.OpenQuestions;
import io.vertxraft.runtime.apply.Read;
import io.vertxraft.runtime.command.PendingProposals;
import io.vertxraft.runtime.command.Proposal;
import io.vertxraft.runtime.events.EventHub;
import io.vertxraft.runtime.feed.ChangeFeeds;
import io.vertxraft.runtime.hosting.HostServices;
import io.vertxraft.runtime.membership.MemberPolls;
import io.vertxraft.runtime.read.PendingReads;
import io.vertxraft.spi.RaftScheduler;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Holds a node's pending commands, reads, feeds, sessions and subscribers. It exists before the
 * member starts and outlives it. All calls are completed when the node stops.
 */
public final class NodeCalls {
  private final HostServices shared;
  private final PendingProposals proposals;
  private final PendingReads reads;
  private final ChangeFeeds feeds;
  private final MemberPolls memberPolls;
  private final EventHub events = new EventHub();
  private final Readiness readiness = new Readiness();
  private final OpenQuestions questions = new OpenQuestions();
  private Function<JsonObject, Future<JsonObject>> admin;

  /** The sessions that are open in this process; confined to the node's context. */
  private final Set<ClientSession> sessions = new LinkedHashSet<>();

  /** The clients that call this node directly; confined to the node's context. */
  private final Set<NetworkClient> clients = new LinkedHashSet<>();

  /** Why the node is closed; null while it is not. */
  private String closure;

  /**
   * Creates an instance without pending calls.
   *
   * @param commands receives batches of commands, once calls are {@linkplain #open accepted}
   * @param queries receives batches of reads, likewise
   */
  public NodeCalls(
      RaftScheduler scheduler,
      RaftOptions options,
      Probe probe,
      HostServices shared,
      Consumer<List<Proposal>> commands,
      Consumer<List<Read>> queries) {
    this.shared = shared;
    this.proposals = new PendingProposals(scheduler, options, probe, commands, shared);
    this.reads = new PendingReads(scheduler, options, queries, shared.traffic());
    this.feeds = new ChangeFeeds(scheduler, reads);
    this.memberPolls = new MemberPolls(scheduler, options);
  }

  public HostServices shared() {
    return shared;
  }

  public PendingProposals proposals() {
    return proposals;
  }

  public PendingReads reads() {
    return reads;
  }

  public ChangeFeeds feeds() {
    return feeds;
  }

  public MemberPolls memberPolls() {
    return memberPolls;
  }

  public EventHub events() {
    return events;
  }

  /** Returns the handler of the administrative requests of peers. */
  public Function<JsonObject, Future<JsonObject>> admin() {
    return admin;
  }

  public void admin(Function<JsonObject, Future<JsonObject>> handler) {
    admin = handler;
  }

  public Readiness readiness() {
    return readiness;
  }

  /** Returns the pending requests of local sessions, including requests to open one. */
  public OpenQuestions questions() {
    return questions;
  }

  /** Registers a session that was opened in this process. */
  public void add(ClientSession session) {
    sessions.add(session);
    session.ended().onComplete(done -> sessions.remove(session));
  }

  /** Registers a local client, which is closed with the node. */
  public void add(NetworkClient client) {
    clients.add(client);
    client.ended().onComplete(done -> clients.remove(client));
    if (closure != null) {
      client.abandon(closure);
    }
  }

  /** Starts accepting commands and reads. */
  public void open() {
    proposals.open();
    reads.open();
  }

  /** Starts rejecting commands and reads. */
  public void refuse(RaftException reason) {
    proposals.refuse(reason);
    reads.refuse(reason);
    memberPolls.refuse(reason);
  }

  /** Fails reads and feeds because the member restarts, and rejects new calls until it runs. */
  public void interrupt(Rejected reason) {
    refuse(reason);
    reads.failAll(reason);
    feeds.detach(reason);
    readiness.becomes(false);
    readiness.leads(0);
    readiness.exclude(null);
  }

  /**
   * Fails the calls that would wait forever because the member has been removed or fenced.
   *
   * @param reason the failure, or null when the member has been added again
   */
  public void exclude(Rejected reason) {
    feeds.exclude(reason);
    readiness.exclude(reason);
  }

  /** Fails all calls because the node has failed. */
  public void fail(RaftException.Fatal cause) {
    proposals.refuse(cause);
    proposals.failAll(cause);
    abandonSessions(cause.getMessage());
    reads.refuse(cause);
    reads.failAll(cause);
    feeds.end(cause);
    memberPolls.refuse(cause);
    readiness.end(cause);
  }

  /** Fails the calls in flight because the node is closing; their outcome may be unknown. */
  public void closeAll(Rejected reason) {
    proposals.closeAll();
    abandonSessions(reason.getMessage());
    closure = reason.getMessage();
    List.copyOf(clients).forEach(client -> client.abandon(closure));
    reads.failAll(reason);
  }

  /** Ends the feeds, the waits for readiness and the event streams. */
  public void end(Rejected reason) {
    feeds.end(null);
    readiness.end(reason);
    events.close();
  }

  /** Abandons the local sessions, whose commands can no longer be submitted. */
  private void abandonSessions(String why) {
    List.copyOf(sessions).forEach(session -> session.abandon(why));
    questions.end(why);
  }
}
