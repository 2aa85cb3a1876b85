package io.vertxraft.server.impl.config;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Map.entry;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.OptionSchema;
import io.vertxraft.impl.options.OptionText;
import java.util.Map;

/** The keys that the servers' flags have in an application, which has no command line. */
public final class OptionKeys {
  /** The key of each flag that differs from it by more than the spelling. */
  public static final Map<String, String> BY_FLAG =
      Map.ofEntries(
          entry("--id", "nodeId"),
          entry("--snapshot-entries", "snapshots.entries"),
          entry("--snapshot-log-bytes", "snapshots.logBytes"),
          entry("--snapshots-kept", "snapshots.kept"),
          entry("--snapshot-retain-entries", "snapshots.retainEntries"),
          entry("--snapshot-compressed", "snapshots.compressed"),
          entry("--storage-engine", "storage.engine"),
          entry("--serve-clients", "transport.serveClients"),
          entry("--snapshot-bytes-per-second-max", "transport.snapshotBytesPerSecondMax"),
          entry("--certs", "transport.certs"),
          entry("--unprotected", "transport.unprotected"),
          entry("--tls-optional", "transport.tlsOptional"),
          entry("--tls-deny", "transport.denyListPath"),
          entry("--tls-cert", "transport.keyCertOptions.certPath"),
          entry("--tls-key", "transport.keyCertOptions.keyPath"),
          entry("--tls-ca", "transport.trustOptions.certPath"),
          entry("--credentials", "console.credentials"),
          entry("--http-tls-cert", "console.tlsCert"),
          entry("--http-tls-key", "console.tlsKey"),
          entry("--http-client-ca", "console.clientCa"),
          entry("--trusted-proxies", "console.trustedProxies"),
          entry("--proxy-user-header", "console.proxyUserHeader"),
          entry("--console-url", "console.url"),
          entry("--http-connections-max", "console.connectionsMax"),
          entry("--http-idle-timeout-ms", "console.idleTimeoutMs"),
          entry("--admin-actions", "console.actions"),
          entry("--allowed-hosts", "console.page.allowedHosts"));

  private OptionKeys() {}

  /** Lets {@code certs} and {@code unprotected}, which concern all ports, be top-level options. */
  public static OptionSchema addProtection(OptionSchema schema) {
    return schema.alias("certs", "transport.certs").alias("unprotected", "transport.unprotected");
  }

  /** Expands the short forms of {@code console}: {@code port} and {@code host:port}. */
  public static JsonObject expandConsole(String text) {
    int colon = text.lastIndexOf(':');
    String host = colon < 0 ? null : text.substring(0, colon).replaceAll("^\\[|]$", "");
    String port = text.substring(colon + 1);
    if (!port.matches("\\d{1,5}") || (host != null && !OptionText.isHost(host))) {
      throw new IllegalArgumentException(
          format(
              "console is '%s': give a port, host:port or an object, or omit it for no console",
              text));
    }
    return new JsonObject().put("host", host).put("port", Integer.parseInt(port));
  }
}
