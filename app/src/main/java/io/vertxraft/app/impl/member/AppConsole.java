package io.vertxraft.app.impl.member;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.console.AccessControlOptions;
import io.vertxraft.console.RaftConsoleBuilder;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.net.Hosts;
import io.vertxraft.server.impl.config.HttpOptions;
import io.vertxraft.server.impl.config.ServerOptions;
import io.vertxraft.server.impl.http.HttpApplication;
import io.vertxraft.server.impl.http.HttpServices;
import io.vertxraft.server.impl.http.ListenException;
import java.nio.file.Path;

/**
 * Adapts an application's options to the operations port.
 *
 * @param server the options in the form that the port takes
 */
record AppConsole(AppConsoleOptions options, ServerOptions server) implements HttpApplication {
  /**
   * Translates valid options that have a console. Blocks while it locates the certificates.
   *
   * @param data the data directory, for the audit log; null to keep that in memory
   * @throws IllegalArgumentException if anyone on the network could change the group
   */
  static AppConsole of(Vertx vertx, RaftAppOptions all, Path data) {
    AppConsoleOptions options = all.getConsole();
    if (options.isActions()
        && options.getCredentials() == null
        && !Hosts.isLoopback(options.getHost())) {
      throw new IllegalArgumentException(
          format(
              "console.actions is enabled on '%s' without authentication, so anyone could remove"
                  + " members: set console.credentials, or use a loopback address",
              options.getHost()));
    }
    HttpOptions http =
        new HttpOptions(
            options.getHost(),
            options.getPort(),
            options.getConnectionsMax(),
            options.getPage().getAllowedHosts(),
            tls(vertx, options),
            new AccessControlOptions()
                .setCredentialsFile(options.getCredentials())
                .setTrustedProxies(options.getTrustedProxies())
                .setProxyUserHeader(options.getProxyUserHeader()),
            options.isActions(),
            options.getUrl() == null
                ? null
                : ServerOptions.consoleUrl("console.url", options.getUrl()));
    return new AppConsole(
        options,
        new ServerOptions(
            all.getRaft(), data, all.getStorage().getEngine(), all.getTransport(), http, 0, 0));
  }

  private static HttpOptions.Tls tls(Vertx vertx, AppConsoleOptions options) {
    return options.getTlsCert() == null
        ? null
        : new HttpOptions.Tls(
            Contexts.file(vertx, options.getTlsCert()),
            Contexts.file(vertx, options.getTlsKey()),
            options.getClientCa() == null ? null : Contexts.file(vertx, options.getClientCa()));
  }

  @Override
  public boolean isEmbedded() {
    return true;
  }

  @Override
  public void extendConsole(RaftConsoleBuilder console, HttpServices services) {
    console.options(options.getPage()).describe("raft", server.raft()::toJson);
    if (options.isShowPayloads()) {
      console.showPayloads(AppConsole::describe);
    }
  }

  private static Object describe(Buffer command) {
    Frame frame = Frame.parse(command);
    Object content;
    try {
      content = frame.payload().toJsonValue();
    } catch (RuntimeException notJson) {
      content = format("%d bytes", frame.payload().length());
    }
    return new JsonObject().put(frame.tag(), content);
  }

  /** Returns the URL of the console on this machine. */
  String localUrl(int port) {
    String host = Hosts.isWildcard(options.getHost()) ? "localhost" : options.getHost();
    return server.http().url(host, port) + "/raft/";
  }

  /** Adds the option and the remedy to a failure to listen. */
  Throwable explain(Throwable failure) {
    return failure instanceof ListenException
        ? new IllegalStateException(
            format(
                "the console cannot listen on %s (%s): check the option console; members on one"
                    + " machine need different ports",
                server.http().address(), failure.getCause().getMessage()),
            failure.getCause())
        : failure;
  }
}
