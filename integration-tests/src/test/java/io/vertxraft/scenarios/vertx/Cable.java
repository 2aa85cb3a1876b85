package io.vertxraft.scenarios.vertx;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * A proxy between clients and one member that can withhold replies or close its connections; new
 * connections then work again. Confined to the event loop of its server.
 */
final class Cable {
  private final List<Connection> connections = new ArrayList<>();
  private final int port;

  private record Connection(NetSocket front, NetSocket back) {}

  /** Listens on {@code port} and forwards to {@code memberPort}. */
  Cable(Vertx vertx, int port, int memberPort) throws Exception {
    this.port = port;
    NetClient client = vertx.createNetClient();
    GroupOfThree.get(
        vertx
            .createNetServer()
            .connectHandler(
                front -> {
                  front.pause();
                  client
                      .connect(memberPort, GroupOfThree.HOST)
                      .onFailure(e -> front.close())
                      .onSuccess(back -> join(new Connection(front, back)));
                })
            .listen(port, GroupOfThree.HOST));
  }

  int port() {
    return port;
  }

  private synchronized void join(Connection connection) {
    NetSocket front = connection.front;
    NetSocket back = connection.back;
    connections.add(connection);
    front.handler(back::write).closeHandler(v -> back.close());
    back.handler(front::write).closeHandler(v -> front.close());
    front.resume();
  }

  /** Keeps forwarding requests, but withholds the replies. */
  synchronized void keepAnswers() {
    connections.forEach(connection -> connection.back.pause());
  }

  /** Closes all connections, and drops the withheld replies. */
  synchronized Future<Void> cut() {
    List<Future<Void>> cuts = new ArrayList<>();
    for (Connection connection : connections) {
      connection.back.handler(bytes -> {});
      cuts.add(connection.front.close());
    }
    connections.clear();
    return Future.join(cuts).mapEmpty();
  }
}
