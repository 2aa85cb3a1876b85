package io.vertxraft.server.impl.cli;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftOptions;
import io.vertxraft.options.OptionSchema;
import io.vertxraft.options.OptionText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The names that the servers' flags have in a {@code RaftApp}, for files and variables. */
final class LibraryNames {
  private static final String KEY = "transport.keyCertOptions.";
  private static final String TRUST = "transport.trustOptions.";
  private static final List<String> TYPES = List.of(KEY + "type", TRUST + "type");

  /** The flags that differ from the library's names by more than their spelling. */
  private static final Map<String, String> FLAGS =
      Map.ofEntries(
          Map.entry("nodeId", "--id"),
          Map.entry("snapshots.entries", "--snapshot-entries"),
          Map.entry("snapshots.logBytes", "--snapshot-log-bytes"),
          Map.entry("snapshots.kept", "--snapshots-kept"),
          Map.entry("snapshots.retainEntries", "--snapshot-retain-entries"),
          Map.entry("snapshots.compressed", "--snapshot-compressed"),
          Map.entry("storage.engine", "--storage-engine"),
          Map.entry("transport.serveClients", "--serve-clients"),
          Map.entry("transport.snapshotBytesPerSecondMax", "--snapshot-bytes-per-second-max"),
          Map.entry("transport.tlsOptional", PeerArguments.TLS_OPTIONAL),
          Map.entry("transport.denyListPath", PeerArguments.TLS_DENY),
          Map.entry(KEY + "certPath", PeerArguments.TLS_CERT),
          Map.entry(KEY + "certPaths", PeerArguments.TLS_CERT),
          Map.entry(KEY + "keyPath", PeerArguments.TLS_KEY),
          Map.entry(KEY + "keyPaths", PeerArguments.TLS_KEY),
          Map.entry(TRUST + "certPath", PeerArguments.TLS_CA),
          Map.entry(TRUST + "certPaths", PeerArguments.TLS_CA),
          Map.entry("console", "--http"),
          Map.entry("console.credentials", "--credentials"),
          Map.entry("console.tlsCert", "--http-tls-cert"),
          Map.entry("console.tlsKey", "--http-tls-key"),
          Map.entry("console.clientCa", "--http-client-ca"),
          Map.entry("console.trustedProxies", "--trusted-proxies"),
          Map.entry("console.proxyUserHeader", "--proxy-user-header"),
          Map.entry("console.url", "--console-url"),
          Map.entry("console.connectionsMax", "--http-connections-max"),
          Map.entry("console.actions", "--admin-actions"),
          Map.entry("console.page.allowedHosts", "--allowed-hosts"));

  private LibraryNames() {}

  /** Returns the flags with these further names. */
  static OptionSchema addTo(List<String> flags) {
    List<String> options = new ArrayList<>(flags);
    options.addAll(TYPES);
    OptionSchema schema = OptionSchema.ofFlags(options);
    new TreeMap<>(FLAGS).forEach(schema::alias);
    return schema
        .derive("--http", LibraryNames::address, "console.host", "console.port")
        .derive(
            PeerArguments.BIND, LibraryNames::address, "transport.bindHost", "transport.bindPort")
        .derive("--snapshot-interval-s", LibraryNames::duration, "snapshots.intervalMs")
        .nest(RaftOptions.class, "raft");
  }

  private static String address(List<String> hostAndPort) {
    String host = Objects.requireNonNullElse(hostAndPort.get(0), "").strip();
    return hostAndPort.get(1) == null ? host : OptionText.address(host, hostAndPort.get(1));
  }

  private static String duration(List<String> ms) {
    String name = "snapshots.intervalMs";
    return OptionText.number(name, name, ms.get(0)).toPlainString() + "ms";
  }

  /** Refuses the types of key and trust store that only the library reads. */
  static void requirePem(GivenOptions given) {
    for (String name : TYPES) {
      String type = given.text(name, "pem");
      if (!type.strip().equalsIgnoreCase("pem")) {
        throw new IllegalArgumentException(
            format("%s is '%s', but this server reads only pem: convert the store", name, type));
      }
      if (given.has(name) && !given.has(PeerArguments.TLS_CERT)) {
        throw new IllegalArgumentException(
            format("%s is set without a certificate: also set %scertPath", name, KEY));
      }
    }
  }
}
