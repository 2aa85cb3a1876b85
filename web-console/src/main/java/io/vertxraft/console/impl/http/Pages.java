package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.impl.text.Words;

/** Handlers for the static page, its assets, and 404 and 405 responses. */
final class Pages {
  private Pages() {}

  /** Routes GET and HEAD to the handler, and responds to other methods with 405. */
  static void get(Router router, String path, Handler<RoutingContext> handler) {
    router.route(HttpMethod.GET, path).handler(handler);
    router.route(HttpMethod.HEAD, path).handler(handler);
    router.route(path).handler(request -> notAllowed(request, "GET, HEAD"));
  }

  static void page(RoutingContext request) {
    request
        .response()
        .putHeader("Content-Type", "text/html; charset=utf-8")
        .putHeader("Cache-Control", "no-cache")
        .end(Assets.get().page());
  }

  static void asset(RoutingContext request) {
    Assets.Asset asset = Assets.get().find(request.pathParam("hash"), request.pathParam("file"));
    if (asset == null) {
      notFound(request);
      return;
    }
    request
        .response()
        .putHeader("Content-Type", asset.contentType())
        .putHeader("Cache-Control", "public, max-age=31536000, immutable")
        .end(asset.body());
  }

  static void notAllowed(RoutingContext request, String allowed) {
    request.response().putHeader("Allow", allowed);
    Responses.error(
        request,
        405,
        format(
            "method %s is not allowed: use %s",
            Words.plain(request.request().method().name()), allowed));
  }

  static void notFound(RoutingContext request) {
    Responses.error(
        request, 404, format("the console has nothing at '%s'", request.normalizedPath()));
  }

  /** {@code /raft} matches a mount at {@code /raft/*}, but no route of the sub-router. */
  static void mountOrNotFound(RoutingContext request) {
    String mount = request.mountPoint() == null ? "" : request.mountPoint();
    String directory = mount.endsWith("/") ? mount : mount + "/";
    if (directory.equals(request.normalizedPath() + "/")) {
      redirectToDirectory(request);
    } else {
      notFound(request);
    }
  }

  /** Adds the trailing slash that the page's relative URLs need. */
  private static void redirectToDirectory(RoutingContext request) {
    String path = request.normalizedPath();
    String last = path.substring(path.lastIndexOf('/') + 1);
    request.response().setStatusCode(308).putHeader("Location", "./" + last + "/").end();
  }
}
