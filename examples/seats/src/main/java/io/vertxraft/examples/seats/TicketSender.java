package io.vertxraft.examples.seats;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertxraft.ApplyOptions;
import io.vertxraft.app.AppClient;
import io.vertxraft.examples.seats.Theatre.MarkSent;
import io.vertxraft.examples.seats.Theatre.Ticket;
import io.vertxraft.examples.seats.Theatre.Unsent;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends the tickets in the outbox, on the leader only. A leader that dies between sending and
 * recording leaves a ticket to be sent again, so the receiver must ignore a repeated number.
 */
final class TicketSender extends VerticleBase {
  private static final long PAUSE_MS = 500;

  private final AppClient app;
  private final ApplyOptions inTerm;
  private final Consumer<Ticket> mail;
  private boolean stopped;

  TicketSender(AppClient app, long term, Consumer<Ticket> mail) {
    this.app = app;
    this.inTerm = new ApplyOptions().setExpectedTerm(term);
    this.mail = mail;
  }

  @Override
  public Future<?> start() {
    poll();
    return Future.succeededFuture();
  }

  @Override
  public Future<?> stop() {
    stopped = true;
    return Future.succeededFuture();
  }

  /** After a failure the tickets are still in the outbox, and the next round sends them. */
  private void poll() {
    app.read(new Unsent())
        .compose(this::send)
        .onComplete(
            done -> {
              if (!stopped) {
                vertx.setTimer(PAUSE_MS, id -> poll());
              }
            });
  }

  private Future<?> send(List<Ticket> tickets) {
    if (stopped || tickets.isEmpty()) {
      return Future.succeededFuture();
    }
    tickets.forEach(mail);
    return app.applyEach(
        tickets.stream().map(ticket -> new MarkSent(ticket.number())).toList(), inTerm);
  }
}
