package io.vertxraft.server.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.console.RaftConsoleBuilder;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.server.impl.config.HttpOptions;
import io.vertxraft.server.impl.config.PortOptions;
import io.vertxraft.server.impl.member.MemberAssembly;
import java.lang.System.Logger.Level;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The operations port of a member inside an application's process.
 *
 * @param extension adds to the console what only this kind of member has
 */
public record EmbeddedPort(
    MemberAssembly member, PortOptions options, Consumer<RaftConsoleBuilder> extension)
    implements HttpApplication {
  /** The name that logging configurations know. */
  private static final String LOGGER = "io.vertxraft.app.RaftApp";

  /** Loads the port's files, starts the member and listens. Returns the console's local URL. */
  public Future<String> serve(
      Context context, Supplier<Future<Void>> start, Supplier<Backend> backend) {
    Vertx vertx = context.owner();
    return vertx
        .executeBlocking(() -> member.httpOptions(options), false)
        .compose(
            http -> {
              OperationsPort port = new OperationsPort(context, member, http, this);
              // Its classes load while the storage opens.
              Future<PrometheusMeterRegistry> registry =
                  vertx.executeBlocking(this::registry, false);
              return port.loadFiles()
                  .compose(loaded -> start.get())
                  .compose(started -> registry)
                  .compose(meters -> port.listen(backend.get(), meters))
                  .recover(cause -> Future.failedFuture(explain(cause, http)))
                  .map(listening -> logged(http.directUrl("localhost", port.port())));
            });
  }

  private PrometheusMeterRegistry registry() {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    Runnable unbind = JvmMeters.bind(registry);
    member.add(
        "the metrics",
        () ->
            Future.<Void>succeededFuture()
                .andThen(v -> unbind.run())
                .andThen(v -> registry.close()));
    return registry;
  }

  private String logged(String url) {
    String id = member.options().getNodeId();
    Logs.of(LOGGER).log(Level.INFO, format("the console of %s is at %s", id, url));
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
