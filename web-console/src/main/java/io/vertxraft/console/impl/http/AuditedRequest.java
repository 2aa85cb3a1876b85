package io.vertxraft.console.impl.http;

import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.AccessRole;
import io.vertxraft.console.Caller;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.impl.access.Denial;
import io.vertxraft.console.impl.actions.AuditLog;
import java.util.function.Consumer;

/** Audits an administrative request that does not run as a console action. Thread-safe. */
public final class AuditedRequest {
  private final Consumer<AuditLog.Entry> log;
  private final String action;
  private final JsonObject parameters;
  private final String who;
  private final long beganNanos = System.nanoTime();

  AuditedRequest(ConsoleImpl console, String action, JsonObject parameters, String who) {
    this(console::audit, action, parameters, who);
  }

  AuditedRequest(Consumer<AuditLog.Entry> log, String action, JsonObject parameters, String who) {
    this.log = log;
    this.action = action;
    this.parameters = parameters;
    this.who = who;
  }

  /** Begins an admitted request, for the audit log of the console of one group or of a host. */
  public static AuditedRequest begin(RaftConsole console, RoutingContext request, String action) {
    Consumer<AuditLog.Entry> log =
        console instanceof GroupsConsole many
            ? entry -> many.audit(null, entry)
            : ((ConsoleImpl) console)::audit;
    return new AuditedRequest(log, action, new JsonObject(), caller(console, request).toString());
  }

  private static Caller caller(RaftConsole console, RoutingContext request) {
    ConsoleSetup setup =
        console instanceof GroupsConsole many ? many.setup() : ((ConsoleImpl) console).setup();
    return setup.security().caller(request);
  }

  /**
   * Records a request if its caller lacks the admin role. Only known users are recorded, so that
   * strangers cannot push entries out of the log.
   */
  public static void recordIfDenied(RaftConsole console, RoutingContext request, String action) {
    Caller caller = caller(console, request);
    if (caller.role() != null && !caller.has(AccessRole.ADMIN)) {
      String why = Denial.of(request.request(), caller, AccessRole.ADMIN).message();
      begin(console, request, action).end("DENIED", why);
    }
  }

  /** Records the outcome: DONE, REFUSED, FAILED or DENIED. */
  public void end(String outcome, String text) {
    long durationMs = (System.nanoTime() - beganNanos) / 1_000_000;
    log.accept(new AuditLog.Entry(who, action, parameters, "", outcome, text, durationMs));
  }
}
