package io.vertxraft.console.impl.http;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.AccessControl;
import io.vertxraft.console.AccessRole;
import io.vertxraft.console.Caller;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The security settings of a console.
 *
 * @param access checks roles; null if the application's own handlers protect the console
 * @param isUnprotected whether a console without {@code access} admits every caller
 * @param auditFile where the audit log persists, or null
 * @param warnings supplies the application's security warnings
 */
public record ConsoleSecurity(
    AccessControl access, boolean isUnprotected, Path auditFile, Supplier<List<String>> warnings) {
  Caller caller(RoutingContext request) {
    if (access != null) {
      return access.identify(request.request());
    }
    SocketAddress remote = request.request().remoteAddress();
    String address = remote == null ? "unknown" : String.valueOf(remote.hostAddress());
    return new Caller(null, AccessRole.ADMIN, address);
  }

  /**
   * Returns the {@code access} object of a response.
   *
   * @param auditWarning the audit log's problem, or null
   */
  JsonObject toJson(RoutingContext request, String auditWarning) {
    Caller caller = caller(request);
    List<String> all =
        Stream.of(
                warnings.get().stream(),
                access == null ? Stream.<String>empty() : access.warnings().stream(),
                Stream.ofNullable(auditWarning))
            .flatMap(some -> some)
            .toList();
    return new JsonObject()
        .put("authentication", access != null && access.isEnabled())
        .put("user", caller.name())
        .put("role", caller.role() == null ? null : caller.role().label())
        .put("warnings", new JsonArray(all));
  }
}
