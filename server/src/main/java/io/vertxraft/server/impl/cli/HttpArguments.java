package io.vertxraft.server.impl.cli;

import static io.vertxraft.impl.text.Text.format;
import static io.vertxraft.server.impl.cli.TextFlags.add;
import static io.vertxraft.server.impl.cli.TextFlags.addPath;

import io.vertxraft.console.AccessControlOptions;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.server.impl.config.HttpOptions;
import io.vertxraft.server.impl.config.MemberKind;
import java.nio.file.Path;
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
        "The PEM certificate chain for HTTPS. Reloaded when it changes. Default: see --certs.");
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
    return new HttpOptions(
        MemberKind.SERVER,
        address.host(),
        address.port(),
        (int) Setting.HTTP_CONNECTIONS_MAX.flag().valueIn(given),
        Setting.HTTP_IDLE_TIMEOUT_MS.flag().valueIn(given),
        new RaftConsoleOptions(given.outside().included("console.page"))
            .setAllowedHosts(allowedHosts(given.text(ALLOWED_HOSTS, ""))),
        HttpOptions.Tls.of(file(given, CERT), file(given, KEY), file(given, CLIENT_CA)),
        access(given),
        Setting.ADMIN_ACTIONS.flag().valueIn(given) == 1,
        false,
        stripped(given, CONSOLE_URL));
  }

  private static String stripped(GivenOptions given, String option) {
    return given.has(option) ? given.text(option, "").strip() : null;
  }

  private static Path file(GivenOptions given, String option) {
    return given.has(option) ? given.readableFile(option, "'raftctl certs' creates one") : null;
  }

  private static AccessControlOptions access(GivenOptions given) {
    AccessControlOptions access =
        new AccessControlOptions()
            .setTrustedProxies(OptionText.list(given.text(PROXIES, "")))
            .setProxyUserHeader(stripped(given, USER_HEADER));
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
}
