package io.vertxraft.server.impl.http;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.console.AccessControl;
import io.vertxraft.console.impl.access.FileAccessControl;
import io.vertxraft.server.impl.config.HttpOptions;
import java.util.List;
import java.util.stream.Stream;

/**
 * The credentials and certificates of the HTTP port. They are loaded before the member starts, so
 * that a server with an invalid file never joins the group.
 */
public final class HttpSecurity {
  private final AccessControl access;
  private final HttpsCertificate certificate;

  private HttpSecurity(AccessControl access, HttpsCertificate certificate) {
    this.access = access;
    this.certificate = certificate;
  }

  /**
   * Loads the files and starts watching them. A failure names the option.
   *
   * @param reloadCheck runs on a worker thread, and throws to keep changed certificates out of use
   */
  public static Future<HttpSecurity> open(Vertx vertx, HttpOptions options, Runnable reloadCheck) {
    return named(
            options.kind().option("--credentials"),
            FileAccessControl.create(vertx, options.access()))
        .compose(
            access -> {
              if (options.tls() == null) {
                return Future.succeededFuture(new HttpSecurity(access, null));
              }
              HttpsCertificate certificate =
                  new HttpsCertificate(vertx, options.tls(), reloadCheck);
              return named("HTTPS", certificate.start(options.access().getReloadIntervalMs()))
                  .recover(cause -> access.close().transform(v -> Future.failedFuture(cause)))
                  .map(new HttpSecurity(access, certificate));
            });
  }

  private static <T> Future<T> named(String option, Future<T> step) {
    return step.recover(
        cause ->
            Future.failedFuture(new IllegalArgumentException(option + ": " + cause.getMessage())));
  }

  AccessControl access() {
    return access;
  }

  /** Returns the certificate, or null for plain text. */
  HttpsCertificate certificate() {
    return certificate;
  }

  /** Returns the problems with the files and with the certificate in use. */
  List<String> warnings() {
    return Stream.concat(
            access.warnings().stream(),
            certificate == null ? Stream.empty() : certificate.warnings().stream())
        .toList();
  }

  /** Stops watching; completes when no file is being read. */
  public Future<Void> close() {
    return certificate == null ? access.close() : access.close().eventually(certificate::close);
  }
}
