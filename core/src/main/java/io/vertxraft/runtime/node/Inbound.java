package io.vertxraft.runtime.node;

import io.vertx.core.Future;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.runtime.GroupMember;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.Transport;
import java.util.function.Function;

/**
 * Dispatches everything that a transport receives.
 *
 * @param member receives the messages from peers, and decides which addresses may be dialled
 * @param clients serves the requests of remote clients
 */
record Inbound(GroupMember member, Function<ClientRequest, Future<ClientReply>> clients)
    implements Transport.Receiver {

  @Override
  public void receive(String from, Message message) {
    receive(from, Origin.NONE, message);
  }

  @Override
  public void receive(String from, Origin origin, Message message) {
    member.receiver().receive(from, origin, message);
  }

  @Override
  public void gone(String peer) {
    member.receiver().gone(peer);
  }

  @Override
  public boolean mayDial(PeerAddress listed) {
    return member.parts().addresses().mayDial(listed);
  }

  @Override
  public Future<ClientReply> serve(ClientRequest request) {
    return clients.apply(request);
  }
}
