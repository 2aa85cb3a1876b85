package io.vertxraft.coordination.impl.api;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VertxException;
import io.vertxraft.coordination.LeaderTerm;
import io.vertxraft.coordination.impl.client.Campaign;
import io.vertxraft.coordination.impl.client.Grant;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.host.Callers;
import io.vertxraft.impl.context.CallbackThreads;

/** Runs the terms of a campaign on a context of the application. */
abstract class Leadership implements Campaign.Candidate {
  private final CoordinationImpl owner;
  private final LockKind kind;
  private final String name;
  private final ActivityHandle handle;
  private volatile Context context;
  private volatile Term term;

  Leadership(CoordinationImpl owner, LockKind kind, String name) {
    this.owner = owner;
    this.kind = kind;
    this.name = name;
    this.handle = new ActivityHandle(owner);
  }

  /** Begins a term, on the application's context. */
  abstract Future<?> begin(LeaderTerm begun);

  /** Ends a term that has begun successfully, on the application's context. */
  abstract Future<?> end(LeaderTerm ended);

  /** Finishes the requests of the term that has begun last. */
  Future<?> finishRequests() {
    return Future.succeededFuture();
  }

  private final class Term implements LeaderTerm, WriteGuard.Source {
    private final Grant grant;
    private volatile boolean over;
    private volatile boolean begun;
    private Future<Void> beginning;

    Term(Grant grant) {
      this.grant = grant;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public long fencingToken() {
      return grant.token();
    }

    @Override
    public boolean isValid() {
      return grant.isValid() && !over;
    }

    @Override
    public WriteGuard guard() {
      return new WriteGuard.OfLock(kind, name, grant.token());
    }

    private Future<?> beginIfValid() {
      // The application's context may have been busy for longer than the session lasted.
      return isValid()
          ? begin(this)
          : Future.failedFuture(new VertxException("its term ended before it could start", true));
    }
  }

  /** Starts the campaign, for the caller's context. */
  final Future<Void> offer() {
    handle.claim(format("%s '%s'", kind.word(), name));
    context = CallbackThreads.contextOfHandlers(owner.vertx());
    return Callers.bind(
        owner.vertx(),
        handle.start(
            client -> {
              Protocol.checkName(kind.word() + " name", name);
              return client.campaign(kind, name, this);
            }));
  }

  final Future<Void> withdraw() {
    return Callers.bind(owner.vertx(), handle.close());
  }

  /** Returns whether there is a valid term, which has begun if that is required. */
  final boolean leads(boolean mustHaveBegun) {
    Term current = term;
    return current != null && current.isValid() && (current.begun || !mustHaveBegun);
  }

  @Override
  public final Future<Void> start(Grant grant) {
    Term next = new Term(grant);
    term = next;
    next.beginning =
        Callers.run(context, () -> next.beginIfValid().mapEmpty())
            .andThen(done -> next.begun = done.succeeded());
    return owner.host().adopt(next.beginning);
  }

  @Override
  public final Future<Void> drain() {
    return owner.host().adopt(term.beginning.compose(begun -> finishRequests().mapEmpty()));
  }

  @Override
  public final Future<Void> stop() {
    Term last = term;
    last.over = true;
    return owner
        .host()
        .adopt(
            last.beginning.compose(
                begun -> Callers.run(context, () -> end(last).mapEmpty()),
                failure -> Future.succeededFuture()));
  }
}
