package io.vertxraft.console;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.auth.authentication.AuthenticationProvider;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.impl.access.FileAccessControl;
import java.util.List;

/**
 * Authenticates HTTP requests against a credentials file and checks their {@link AccessRole}. It
 * protects the console and the application's own routes.
 *
 * <pre>{@code
 * AccessControl.create(vertx, new AccessControlOptions().setCredentialsFile("credentials"))
 *     .onSuccess(access -> {
 *       RaftConsole console =
 *           RaftConsole.builder(vertx, node).accessControl(access).enableActions(access).build();
 *       router.route("/raft/*").subRouter(console.router());
 *       router.post("/orders").handler(access.require(AccessRole.WRITE)).handler(orders);
 *     });
 * }</pre>
 *
 * <p>A request is identified by the first of these that it has: the user header of a trusted proxy;
 * a token, sent as a bearer token or as the password of basic authentication; a client certificate
 * that the HTTP server has verified.
 *
 * <p>As an {@link AuthenticationProvider} it accepts token and username-password credentials, and
 * gives the user a role-based authorization for each {@link AccessRole#label()} that it has. As an
 * {@link ActionAuthorizer} it admits admins. All methods may be called from any thread.
 */
public interface AccessControl extends AuthenticationProvider, ActionAuthorizer {
  /**
   * Reads the credentials file and starts watching it for changes.
   *
   * @param options copied
   * @return a future that fails if the options name no file, or if they or the file are invalid
   */
  static Future<AccessControl> create(Vertx vertx, AccessControlOptions options) {
    return options.getCredentialsFile() == null
        ? Future.failedFuture(
            new IllegalArgumentException(
                "credentialsFile is not set: set it, or use no AccessControl"))
        : FileAccessControl.create(vertx, new AccessControlOptions(options));
  }

  /** Returns whether there is a credentials file, and callers must therefore authenticate. */
  boolean isEnabled();

  /** Identifies the sender of a request by the current credentials. */
  Caller identify(HttpServerRequest request);

  /**
   * Returns a handler that admits callers with a role and sets {@link RoutingContext#user()}. It
   * responds with 401 to a request without a valid credential, and with 403 if the role is too low.
   * Browsers attach basic authentication and certificates by themselves, so it also responds with
   * 403 to a cross-origin request that uses them with a method other than GET, HEAD or OPTIONS.
   *
   * <p>The user and its roles are always those of this request's credentials. A session of another
   * user or role ends.
   */
  Handler<RoutingContext> require(AccessRole role);

  /** Returns current problems, such as an invalid file, with their remedies. */
  List<String> warnings();

  /**
   * Reads the file now instead of at the next poll.
   *
   * @return a future that fails if the file is invalid; the previous credentials then stay in use
   */
  Future<Void> reload();

  /**
   * Stops watching the file; the current credentials stay in use. Called automatically when the
   * verticle that created this object is undeployed. Idempotent.
   */
  Future<Void> close();
}
