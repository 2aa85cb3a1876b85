package io.vertxraft.server.impl.config;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.console.AccessControlOptions;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;
import io.vertxraft.impl.options.OptionText;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * The option {@code console} of a member inside an application's process. The components define its
 * keys, which {@code AppConsoleOptions} documents.
 */
public record PortOptions(
    String host,
    @NumericOption(max = 65_535) int port,
    String credentials,
    String tlsCert,
    String tlsKey,
    String clientCa,
    List<String> trustedProxies,
    String proxyUserHeader,
    String url,
    @NumericOption(min = 1, max = 1_000_000) int connectionsMax,
    @NumericOption(min = 1_000, max = 86_400_000) long idleTimeoutMs,
    boolean actions,
    boolean rows,
    boolean rowsReadOnly,
    boolean showPayloads,
    RaftConsoleOptions page) {
  /** The default listen address. */
  public static final String DEFAULT_HOST = "127.0.0.1";

  private static final OptionTable TABLE = OptionTable.of(PortOptions.class, "console");

  /**
   * Reads options as users write them; absent ones have their defaults.
   *
   * @throws IllegalArgumentException for an unknown key or an unreadable value
   */
  public static PortOptions read(JsonObject typed) {
    return of(OptionReader.strict(PortOptions.class).read(typed));
  }

  /** Takes options in the exact form that {@code AppConsoleOptions} writes. */
  public static PortOptions of(JsonObject json) {
    return new PortOptions(
        json.getString("host", DEFAULT_HOST),
        json.getInteger("port", 0),
        json.getString("credentials"),
        json.getString("tlsCert"),
        json.getString("tlsKey"),
        json.getString("clientCa"),
        json.getJsonArray("trustedProxies", new JsonArray()).stream()
            .map(Object::toString)
            .toList(),
        json.getString("proxyUserHeader"),
        json.getString("url"),
        json.getInteger("connectionsMax", HttpOptions.DEFAULT_CONNECTIONS_MAX),
        json.getLong("idleTimeoutMs", HttpOptions.DEFAULT_IDLE_TIMEOUT_MS),
        json.getBoolean("actions", false),
        json.getBoolean("rows", false),
        json.getBoolean("rowsReadOnly", false),
        json.getBoolean("showPayloads", false),
        new RaftConsoleOptions(json.getJsonObject("page", new JsonObject())));
  }

  /** Throws an {@link IllegalArgumentException} with the first invalid option and the remedy. */
  public void validate() {
    TABLE.validate(this);
    if (host == null || !OptionText.isHost(host)) {
      throw new IllegalArgumentException(
          format("console.host is '%s'; expected a host name or an IP address", host));
    }
    http(MemberKind.APPLICATION, Path::of).validate();
  }

  /** Translates the options, with a function that locates keys and certificates. */
  public HttpOptions http(MemberKind kind, Function<String, Path> locate) {
    Function<String, Path> file = name -> name == null ? null : locate.apply(name);
    return new HttpOptions(
        kind,
        host,
        port,
        connectionsMax,
        idleTimeoutMs,
        page,
        HttpOptions.Tls.of(file.apply(tlsCert), file.apply(tlsKey), file.apply(clientCa)),
        new AccessControlOptions()
            .setCredentialsFile(credentials)
            .setTrustedProxies(trustedProxies)
            .setProxyUserHeader(proxyUserHeader),
        actions,
        rows,
        url);
  }
}
