package io.vertxraft.server.impl.cli;

import static io.vertxraft.impl.text.Text.format;
import static io.vertxraft.server.impl.cli.TextFlags.add;
import static io.vertxraft.server.impl.cli.TextFlags.addPath;

import io.vertxraft.console.AccessControlOptions;
import io.vertxraft.console.impl.access.TrustedProxies;
import io.vertxraft.impl.tls.Pem;
import io.vertxraft.options.OptionText;
import io.vertxraft.server.impl.config.HttpOptions;
import io.vertxraft.server.impl.config.ServerOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** Reads the options for HTTPS, credentials and proxies. */
final class HttpArguments {
  private static final String CERT = "--http-tls-cert";
  private static final String KEY = "--http-tls-key";
  private static final String CLIENT_CA = "--http-client-ca";
  private static final String CREDENTIALS = "--credentials";
  private static final String PROXIES = "--trusted-proxies";
  private static final String USER_HEADER = "--proxy-user-header";
  private static final String ALLOWED_HOSTS = "--allowed-hosts";
  private static final String CONSOLE_URL = "--console-url";

  private HttpArguments() {}

  static void addTo(CommandSpec spec) {
    addPath(
        spec,
        CREDENTIALS,
        "<file>",
        false,
        "Requires credentials for everything but /health. Each line is NAME ROLE CREDENTIAL, with"
            + " the role monitor, read, write or admin, and token:SECRET, sha256:HEX, certificate"
            + " or proxy. Reloaded when it changes. Default: none, everybody is an admin.");
    addPath(
        spec,
        CERT,
        "<file>",
        false,
        "The PEM certificate chain for HTTPS. Reloaded when it changes. Default: none, plain text.");
    addPath(spec, KEY, "<file>", false, "The PEM private key of " + CERT + ". Default: none.");
    addPath(
        spec,
        CLIENT_CA,
        "<file>",
        false,
        "The PEM CA of the client certificates that --credentials lists. Default: none.");
    addNames(spec);
  }

  /** Adds the options for proxies and for the names under which the port is reached. */
  private static void addNames(CommandSpec spec) {
    add(
        spec,
        CONSOLE_URL,
        "<url>",
        false,
        "The URL under which the other members' consoles link to this one. Default: from --http, or"
            + " with a wildcard address from this member's host in --members.");
    add(
        spec,
        PROXIES,
        "<address,...>",
        false,
        "IP addresses or CIDR ranges of reverse proxies whose X-Forwarded-For is believed."
            + " Default: none.");
    add(
        spec,
        USER_HEADER,
        "<name>",
        false,
        "The header in which a trusted proxy names the authenticated user, such as"
            + " X-Forwarded-User. The proxy must always overwrite it. Default: none.");
    add(
        spec,
        ALLOWED_HOSTS,
        "<name,...>",
        false,
        "Host header values to accept; others are rejected. Default: any; on a loopback"
            + " address only localhost and loopback addresses, to prevent DNS rebinding. Names"
            + " given here are accepted in addition to those. /health and /metrics accept every IP"
            + " address.");
  }

  /**
   * Returns the settings of the HTTP port.
   *
   * @throws IllegalArgumentException naming the option, its value and the remedy
   */
  static HttpOptions parse(HostAndPort address, GivenOptions given) {
    requireWith(given, CERT, KEY);
    requireWith(given, KEY, CERT);
    requireWith(given, CLIENT_CA, CERT);
    requireWith(given, CLIENT_CA, CREDENTIALS);
    requireWith(given, USER_HEADER, PROXIES);
    return new HttpOptions(
        address.host(),
        address.port(),
        (int) Setting.HTTP_CONNECTIONS_MAX.flag().valueIn(given),
        allowedHosts(given.text(ALLOWED_HOSTS, "")),
        given.has(CERT)
            ? new HttpOptions.Tls(file(given, CERT), file(given, KEY), file(given, CLIENT_CA))
            : null,
        access(given),
        Setting.ADMIN_ACTIONS.flag().valueIn(given) == 1,
        consoleUrl(given));
  }

  private static String consoleUrl(GivenOptions given) {
    return given.has(CONSOLE_URL)
        ? ServerOptions.consoleUrl(CONSOLE_URL, given.text(CONSOLE_URL, "").strip())
        : null;
  }

  private static void requireWith(GivenOptions given, String option, String needed) {
    if (given.has(option) && !given.has(needed)) {
      throw new IllegalArgumentException(
          format("%s needs %s: set both or neither", option, needed));
    }
  }

  private static Path file(GivenOptions given, String option) {
    return given.has(option) ? given.readableFile(option, "'raftctl certs' creates one") : null;
  }

  private static AccessControlOptions access(GivenOptions given) {
    List<String> proxies = OptionText.list(given.text(PROXIES, ""));
    TrustedProxies.validate(PROXIES, proxies);
    AccessControlOptions access = new AccessControlOptions().setTrustedProxies(proxies);
    if (given.has(USER_HEADER)) {
      String header = given.text(USER_HEADER, "").strip();
      TrustedProxies.validateUserHeader(USER_HEADER, header);
      access.setProxyUserHeader(header);
    }
    if (given.has(CREDENTIALS)) {
      access.setCredentialsFile(
          given.readableFile(CREDENTIALS, "'--help security' describes its lines").toString());
    }
    return access;
  }

  private static List<String> allowedHosts(String text) {
    List<String> hosts = OptionText.list(text);
    for (String host : hosts) {
      if (!host.matches("[A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+\\]")) {
        throw new IllegalArgumentException(
            format("%s is '%s'; expected name,... without ports", ALLOWED_HOSTS, text));
      }
    }
    return hosts;
  }

  /**
   * Checks that clients of the peer port, which knows no roles, cannot bypass the credentials.
   *
   * @throws IllegalArgumentException with the remedy
   */
  static void requireNoBypass(ServerOptions options, GivenOptions given) {
    if (!given.has(CREDENTIALS) || !options.peers().isServeClients()) {
      return;
    }
    if (!options.peers().isTls() || options.peers().isTlsOptional()) {
      throw new IllegalArgumentException(
          "--serve-clients without TLS would let anyone bypass --credentials through the peer port:"
              + " set --tls-cert, --tls-key and --tls-ca without --tls-optional, or --serve-clients=false");
    }
    if (given.has(CLIENT_CA) && !given.has(PeerArguments.TLS_CA)) {
      throw new IllegalArgumentException(
          "--serve-clients needs another CA than --http-client-ca, and only a PEM file can be"
              + " compared with it: set --tls-ca instead of the trust store");
    }
    if (given.has(CLIENT_CA)
        && !Collections.disjoint(keys(given, CLIENT_CA), keys(given, PeerArguments.TLS_CA))) {
      throw new IllegalArgumentException(
          "--http-client-ca and --tls-ca contain the same CA, so --serve-clients would let every"
              + " HTTP client certificate change all data through the peer port: issue those"
              + " certificates from another CA");
    }
  }

  private static List<PublicKey> keys(GivenOptions given, String option) {
    Path file = given.path(option);
    try {
      return Pem.read(file).certificates().stream().map(Certificate::getPublicKey).toList();
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          format("%s is '%s'; expected PEM certificates: %s", option, file, e.getMessage()), e);
    }
  }
}
