package io.vertxraft.console.impl.http;

import io.vertx.core.Context;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.WhatIf;
import io.vertxraft.console.impl.cluster.ClusterFrame;
import io.vertxraft.console.impl.text.WrongParameter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Answers one request to {@code what-if} or {@code safe-to-stop}.
 *
 * <p>A script may ask right after it has stopped another member, which still counts until its
 * silence is noticed. The answer "safe" therefore waits until every voter that counts has been
 * heard from since the request arrived.
 */
final class StopRoutes {
  private static final long RETRY_MS = 25;

  private final ConsoleImpl console;
  private final RoutingContext request;
  private final String parameter;
  private final List<String> stopped;
  private final int statusIfUnsafe;
  private final Context own;
  private final long askedTimeMs = System.currentTimeMillis();
  private final long askedNanos = System.nanoTime();

  private StopRoutes(
      ConsoleImpl console,
      RoutingContext request,
      String parameter,
      List<String> stopped,
      int statusIfUnsafe) {
    this.console = console;
    this.request = request;
    this.parameter = parameter;
    this.stopped = stopped;
    this.statusIfUnsafe = statusIfUnsafe;
    this.own = request.vertx().getOrCreateContext();
  }

  static void whatIf(ConsoleImpl console, RoutingContext request) {
    List<String> ids = QueryParameters.list(request, "down");
    console.onFrame(request, new StopRoutes(console, request, "down", ids, 200)::sampled);
  }

  static void safeToStop(ConsoleImpl console, RoutingContext request) {
    List<String> named = QueryParameters.list(request, "nodes");
    List<String> ids = named.isEmpty() ? List.of(console.node().nodeId()) : named;
    console.onNewFrame(request, new StopRoutes(console, request, "nodes", ids, 409)::sampled);
  }

  private void sampled(ClusterFrame frame) {
    own.runOnContext(v -> answer(frame.view()));
  }

  private void answer(ClusterView view) {
    WhatIf whatIf;
    try {
      whatIf = WhatIf.without(view, stopped);
    } catch (IllegalArgumentException e) {
      String problem = e.getMessage().replaceFirst("^down", parameter);
      Responses.badRequest(request, new WrongParameter(parameter, problem));
      return;
    }
    if (!whatIf.isSafe() || isConfirmed(view)) {
      Responses.json(request, whatIf.isSafe() ? 200 : statusIfUnsafe, whatIf.toJson());
    } else if (!request.response().closed()) {
      request.vertx().setTimer(RETRY_MS, id -> console.onNewFrame(request, this::sampled));
    }
  }

  private boolean isConfirmed(ClusterView view) {
    // After this long, the verdict itself counts only members that were heard since the request.
    if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - askedNanos) > view.silentAfterMs()) {
      return true;
    }
    long waitedMs = view.timeMs() - askedTimeMs;
    Set<String> counted = view.countedOn();
    return view.members().stream()
        .filter(member -> counted.contains(member.nodeId()))
        .allMatch(member -> view.silenceMs(member).orElse(Long.MAX_VALUE) <= waitedMs);
  }
}
