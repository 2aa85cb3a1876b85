package io.vertxraft.console.impl.http;

import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.AccessControl;
import io.vertxraft.console.AccessRole;
import io.vertxraft.console.Caller;
import io.vertxraft.console.impl.access.Denial;
import io.vertxraft.console.impl.anonymous.AnonymousGuard;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Decides which role each console route needs. GET and HEAD need monitor unless they are listed
 * here, and every other method needs admin.
 */
final class RoleGuard {
  private static final String API = "/api/v1/";
  private static final long RECHECK_INTERVAL_MS = 1_000;

  /** By the beginning of the endpoint's name. */
  private static final Map<String, AccessRole> ENDPOINTS =
      Map.of(
          "tables", AccessRole.READ,
          "actions", AccessRole.ADMIN,
          "rows", AccessRole.ADMIN,
          "runs", AccessRole.ADMIN,
          "audit", AccessRole.ADMIN,
          "diagnostics", AccessRole.ADMIN,
          "restore", AccessRole.ADMIN,
          "backup", AccessRole.ADMIN);

  /** The requests besides actions whose denial is audited. */
  private static final Set<String> AUDITED = Set.of(BackupRoute.ACTION, BundleRoute.ACTION, "rows");

  private RoleGuard() {}

  /**
   * Protects the routes of a host's console. Each group's console adds its own guard.
   *
   * @param denials audits an action request of a known user who lacks the admin role
   */
  static void protectGroups(
      Router router, ConsoleSecurity security, ActionRequests.Denials denials) {
    AccessControl access = security.access();
    if (access == null) {
      protectWithoutRoles(router, security);
      return;
    }
    Function<String, Handler<RoutingContext>> auditDenial =
        action ->
            request -> {
              Caller caller = access.identify(request.request());
              if (caller.role() != null && !caller.has(AccessRole.ADMIN)) {
                String why = Denial.of(request.request(), caller, AccessRole.ADMIN).message();
                denials.record(request, request.pathParams().getOrDefault("name", action), why);
              }
              request.next();
            };
    router.post(API + "actions/:name").handler(auditDenial.apply(null));
    router.route(API + "backup*").handler(auditDenial.apply(BackupRoute.ACTION));
    router.get(API + "diagnostics.zip").handler(auditDenial.apply(BundleRoute.ACTION));
    router.post(API + "restore").handler(auditDenial.apply(RestoreRoute.ACTION));
    router.route().handler(access.require(AccessRole.MONITOR));
    router
        .route(API + "*")
        .handler(request -> access.require(roleOfMethod(request)).handle(request));
    ENDPOINTS.forEach((name, role) -> router.route(API + name + "*").handler(access.require(role)));
  }

  /** Protects the routes that are added to a group's router afterwards. */
  static void protect(Router router, ConsoleImpl console) {
    AccessControl access = console.setup().security().access();
    if (access == null) {
      protectWithoutRoles(router, console.setup().security());
      return;
    }
    router
        .post(API + "actions/:name")
        .handler(request -> auditDenial(request, console, request.pathParam("name")));
    router
        .post(API + "backup")
        .handler(request -> auditDenial(request, console, BackupRoute.ACTION));
    router
        .get(API + "diagnostics.zip")
        .handler(request -> auditDenial(request, console, BundleRoute.ACTION));
    router.post(API + "rows/*").handler(request -> auditDenial(request, console, "rows"));
    router.route().handler(request -> access.require(roleOfMethod(request)).handle(request));
    ENDPOINTS.forEach((name, role) -> router.route(API + name + "*").handler(access.require(role)));
    if (access.isEnabled()) {
      router.get(API + "stream").handler(request -> endWhenRevoked(request, access));
    }
  }

  private static void protectWithoutRoles(Router router, ConsoleSecurity security) {
    if (!security.isUnprotected()) {
      router.route().handler(RoleGuard::unlessAnonymous);
    }
  }

  private static void unlessAnonymous(RoutingContext request) {
    String refusal = AnonymousGuard.refusal(request);
    if (refusal == null) {
      request.next();
    } else {
      Responses.error(request, 403, refusal);
    }
  }

  private static AccessRole roleOfMethod(RoutingContext request) {
    HttpMethod method = request.request().method();
    boolean reads = method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
    return reads ? AccessRole.MONITOR : AccessRole.ADMIN;
  }

  private static void auditDenial(RoutingContext request, ConsoleImpl console, String action) {
    if (AUDITED.contains(action) || console.actions().find(action) != null) {
      AuditedRequest.recordIfDenied(console, request, action);
    }
    request.next();
  }

  private static void endWhenRevoked(RoutingContext request, AccessControl access) {
    Vertx vertx = request.vertx();
    HttpServerResponse response = request.response();
    vertx.setPeriodic(
        RECHECK_INTERVAL_MS,
        timer -> {
          if (response.ended() || response.closed()) {
            vertx.cancelTimer(timer);
          } else if (!access.identify(request.request()).has(AccessRole.MONITOR)) {
            response.end();
          }
        });
    request.next();
  }

  /** Removes from the {@code capabilities} response what a caller may not use. */
  static JsonObject restrict(JsonObject capabilities, Caller caller) {
    if (!caller.has(AccessRole.ADMIN)) {
      capabilities.put("readOnly", true).put("actions", new JsonArray()).put("payloads", "hidden");
    }
    if (!caller.has(AccessRole.READ)) {
      capabilities.put("tables", new JsonArray());
    }
    JsonArray endpoints = new JsonArray();
    capabilities.getJsonArray("endpoints").stream()
        .filter(endpoint -> caller.has(roleOf(endpoint.toString())))
        .forEach(endpoints::add);
    return capabilities.put("endpoints", endpoints);
  }

  private static AccessRole roleOf(String endpoint) {
    return ENDPOINTS.entrySet().stream()
        .filter(entry -> endpoint.startsWith(entry.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(AccessRole.MONITOR);
  }
}
