package io.vertxraft.examples.guide;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertxraft.RaftNode;
import io.vertxraft.console.AccessControl;
import io.vertxraft.console.AccessControlOptions;
import io.vertxraft.console.AccessRole;
import io.vertxraft.console.RaftConsole;
import java.nio.file.Path;

class ProtectedRoutes {
  static Future<Router> create(Vertx vertx, RaftNode node) {
    var options = new AccessControlOptions().setCredentialsFile("credentials");
    return AccessControl.create(vertx, options).map(access -> routes(vertx, node, access));
  }

  private static Router routes(Vertx vertx, RaftNode node, AccessControl access) {
    RaftConsole console =
        RaftConsole.builder(vertx, node)
            .accessControl(access)
            .enableActions(access)
            .auditFile(Path.of("audit.jsonl"))
            .build();
    Router router = Router.router(vertx);
    router.route("/raft/*").subRouter(console.router());
    router
        .get("/whoami")
        .handler(access.require(AccessRole.READ))
        .handler(request -> request.end(request.user().subject()));
    return router;
  }
}
