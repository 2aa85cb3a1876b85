package io.vertxraft.server.impl.config;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;

/** Rewrites a server's messages for a member inside an application, which has no command line. */
public final class OptionKeys {
  private static final List<Map.Entry<String, String>> KEYS =
      List.of(
          entry(
              "--tls-cert, --tls-key and --tls-ca",
              "transport.keyCertOptions and transport.trustOptions"),
          entry("--tls-optional", "transport.tlsOptional"),
          entry("--credentials", "console.credentials"),
          entry("--http-tls-cert", "console.tlsCert"),
          entry("--http-tls-key", "console.tlsKey"),
          entry("--http-client-ca", "console.clientCa"),
          entry("--http-connections-max", "console.connectionsMax"),
          entry("--admin-actions", "console.actions"),
          entry("--allowed-hosts", "console.page.allowedHosts"));

  private OptionKeys() {}

  /** Replaces each flag in a message by the key of its option. */
  public static String inPlaceOfFlags(String message) {
    String text = message;
    for (Map.Entry<String, String> key : KEYS) {
      text = text.replace(key.getKey(), key.getValue());
    }
    return text;
  }

  /** Replaces the flags in each message. */
  public static List<String> inPlaceOfFlags(List<String> messages) {
    return messages.stream().map(OptionKeys::inPlaceOfFlags).toList();
  }
}
