package io.vertxraft.app.impl.member;

import static io.vertxraft.impl.text.Text.format;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.app.RaftApp;
import io.vertxraft.console.AccessControlOptions;
import io.vertxraft.console.RaftConsoleBuilder;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.logging.Logs;
import io.vertxraft.server.impl.config.HttpOptions;
import io.vertxraft.server.impl.config.MemberKind;
import io.vertxraft.server.impl.http.Backend;
import io.vertxraft.server.impl.http.HttpApplication;
import io.vertxraft.server.impl.http.HttpServices;
import io.vertxraft.server.impl.http.ListenException;
import io.vertxraft.server.impl.http.OperationsPort;
import io.vertxraft.server.impl.member.MemberAssembly;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The operations port of a member inside an application's process.
 *
 * @param extension adds to the console what only this kind of member has
 */
public record AppConsole(
    MemberAssembly member,
    AppConsoleOptions options,
    MemberKind kind,
    Consumer<RaftConsoleBuilder> extension)
    implements HttpApplication {
  /** Translates the options, with a function that locates keys and certificates. */
  public static HttpOptions http(
      AppConsoleOptions options, MemberKind kind, Function<String, Path> locate) {
    Function<String, Path> file = name -> name == null ? null : locate.apply(name);
    return new HttpOptions(
        kind,
        options.getHost(),
        options.getPort(),
        options.getConnectionsMax(),
        options.getIdleTimeoutMs(),
        options.getPage(),
        HttpOptions.Tls.of(
            file.apply(options.getTlsCert()),
            file.apply(options.getTlsKey()),
            file.apply(options.getClientCa())),
        new AccessControlOptions()
            .setCredentialsFile(options.getCredentials())
            .setTrustedProxies(options.getTrustedProxies())
            .setProxyUserHeader(options.getProxyUserHeader()),
        options.isActions(),
        options.getUrl());
  }

  /** Loads the port's files, starts the member and listens. Returns the console's local URL. */
  public Future<String> serve(
      Context context, Supplier<Future<Void>> start, Supplier<Backend> backend) {
    Vertx vertx = context.owner();
    return vertx
        .executeBlocking(() -> http(options, kind, name -> Contexts.file(vertx, name)), false)
        .compose(
            http -> {
              OperationsPort port = new OperationsPort(context, member, http, this);
              return port.loadFiles()
                  .compose(loaded -> start.get())
                  .compose(started -> port.listen(backend.get(), registry()))
                  .recover(cause -> Future.failedFuture(explain(cause, http)))
                  .map(listening -> logged(http.directUrl("localhost", port.port())));
            });
  }

  private PrometheusMeterRegistry registry() {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    member.add("the metrics", () -> Future.<Void>succeededFuture().andThen(v -> registry.close()));
    return registry;
  }

  private String logged(String url) {
    String id = member.options().getNodeId();
    Logs.of(RaftApp.class).log(Level.INFO, format("the console of %s is at %s", id, url));
    return url;
  }

  @Override
  public boolean sharesMemberContext() {
    return true;
  }

  @Override
  public boolean redirectsToConsole() {
    return true;
  }

  @Override
  public boolean probesTakeAnyHost() {
    return true;
  }

  @Override
  public boolean acceptsCleartextHttp2() {
    return true;
  }

  @Override
  public void extendConsole(RaftConsoleBuilder console, HttpServices services) {
    extension.accept(console.describe("raft", member.options()::toJson));
  }

  /** Adds the option and the remedy to a failure to listen. */
  private static Throwable explain(Throwable failure, HttpOptions http) {
    return failure instanceof ListenException
        ? new IllegalStateException(
            format(
                "the console cannot listen on %s (%s): check the option console; members on one"
                    + " machine need different ports",
                http.address(), failure.getCause().getMessage()),
            failure.getCause())
        : failure;
  }
}
