package io.vertxraft.examples.seats;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import io.vertxraft.GracefulStop;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.examples.seats.Theatre.Ticket;
import io.vertxraft.tools.harness.LocalCluster;
import java.util.List;

/** One node: a member of the group, the HTTP API, and the ticket sender while it leads. */
public final class SeatsNode {
  private SeatsNode() {}

  /**
   * Takes the node id, the members, the HTTP port, the console's port, and the URLs of all nodes.
   */
  public static void main(String[] arguments) {
    LocalCluster.exitWithParent();
    String id = arguments[0];
    int port = Integer.parseInt(arguments[2]);
    List<String> servers = List.of(arguments).subList(4, arguments.length);
    JsonObject config =
        JsonObject.of("nodeId", id, "members", arguments[1], "data", id, "console", arguments[3])
            .put("clusterId", "seats");

    RaftApp<Theatre> app = new RaftApp<>(Theatre.MODEL, new RaftAppOptions(config));
    sendTicketsWhileLeader(app);
    Vertx vertx = Vertx.vertx();
    GracefulStop.install(vertx);
    vertx.deployVerticle(app).await();
    vertx
        .deployVerticle(
            new SeatsApi(app, SocketAddress.inetSocketAddress(port, "127.0.0.1"), servers))
        .await();
    System.out.println("serves http://127.0.0.1:" + port + "/ and the console " + app.consoleUrl());
  }

  static void sendTicketsWhileLeader(RaftApp<Theatre> app) {
    app.whileLeader(
        term -> {
          System.out.println("leads in term " + term + ", and sends the tickets");
          return new TicketSender(app, term, SeatsNode::mail);
        });
  }

  private static void mail(Ticket ticket) {
    System.out.println("sent ticket " + ticket.number() + " for seat " + ticket.seat());
  }
}
