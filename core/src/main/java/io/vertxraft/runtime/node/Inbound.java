package io.vertxraft.runtime.node;

import io.vertx.core.Future;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.Transport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Dispatches everything that a transport receives.
 *
 * @param messages receives the messages from peers
 * @param endings receives the id of a peer whose process has exited
 * @param dialable decides whether a listed address may be dialled
 * @param clients serves the requests of remote clients
 */
record Inbound(
    Messages messages,
    Consumer<String> endings,
    Predicate<PeerAddress> dialable,
    Function<ClientRequest, Future<ClientReply>> clients)
    implements Transport.Receiver {
  /** Receives messages together with their sender's origin. */
  @FunctionalInterface
  interface Messages {
    void receive(String from, Origin origin, Message message);
  }

  @Override
  public void receive(String from, Message message) {
    messages.receive(from, Origin.NONE, message);
  }

  @Override
  public void receive(String from, Origin origin, Message message) {
    messages.receive(from, origin, message);
  }

  @Override
  public void gone(String member) {
    endings.accept(member);
  }

  @Override
  public boolean mayDial(PeerAddress listed) {
    return dialable.test(listed);
  }

  @Override
  public Future<ClientReply> serve(ClientRequest request) {
    return clients.apply(request);
  }
}
