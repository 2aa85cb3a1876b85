package io.vertxraft.impl.client;

import io.vertx.core.Future;
import io.vertxraft.SessionOptions;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;

/**
 * The call that opens a session. If the reply to an attempt is lost, that attempt's session expires
 * unused. Confined to the client's context.
 */
final class SessionOpening extends PlainCall {
  private final RaftScheduler scheduler;
  private final Future<ClientSession> session;
  private SessionDeadline.Sending sending;

  /**
   * Starts to open a session.
   *
   * @param questions tracks this call and the session's reads, so that closing aborts them
   */
  SessionOpening(
      RaftScheduler scheduler,
      RequestSender link,
      SessionOptions options,
      OpenQuestions questions) {
    super(
        scheduler,
        scheduler.nanoTime() + TimeUnit.MILLISECONDS.toNanos(options.getApplyTimeoutMs()),
        ClientRequest.openSession(options.getKeptMs(), 0));
    this.scheduler = scheduler;
    Retries retries = new Retries(scheduler, link, options, questions);
    this.session =
        promise
            .future()
            .map(
                id -> new ClientSession(scheduler, link, options, retries, id.getLong(0), sending));
    scheduler.execute(() -> retries.ask(this));
  }

  @Override
  ClientRequest request(long timeoutMs) {
    sending = SessionDeadline.Sending.now(scheduler);
    return super.request(timeoutMs);
  }

  Future<ClientSession> session() {
    return session;
  }

  /** Keeps trying at least until the given time. */
  void extendTo(long newDeadline) {
    if (newDeadline - deadline > 0) {
      deadline = newDeadline;
    }
  }
}
