package io.vertxraft.server.impl.cli;

import static io.vertxraft.server.impl.cli.TextFlags.add;
import static io.vertxraft.server.impl.cli.TextFlags.addPath;

import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertxraft.Member;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.impl.options.TlsNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;

/** Declares and reads the options of the peer port. */
final class PeerArguments {
  static final String BIND = "--bind";
  static final String CERTS = "--certs";
  static final String TLS_CERT = "--tls-cert";
  static final String TLS_KEY = "--tls-key";
  static final String TLS_CA = "--tls-ca";
  static final String TLS_DENY = "--tls-deny";
  static final String TLS_OPTIONAL = "--tls-optional";
  static final List<String> PEM_FILES = List.of(TLS_CERT, TLS_KEY, TLS_CA);

  /** {@code 0.0.0.0:7101}, {@code 0.0.0.0}, {@code :7101}, {@code [::]:7101} or {@code ::}. */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?<host>\\[[^\\]]*\\]|[^:\\[\\]]*|[^:\\[\\]]*(?::[^:\\[\\]]*){2,})(?::(?<port>[^:]*))?");

  private static final Pattern PORT = Pattern.compile("(?<host>)(?<port>\\d+)");

  private PeerArguments() {}

  /** Adds the options for the peer listener. */
  static void addTo(CommandSpec spec) {
    add(
        spec,
        BIND,
        "<host:port>",
        false,
        "The listen address for peers, if it differs from the advertised address in"
            + " --members, as in a container or behind NAT. Either host or port may be"
            + " omitted. Default: as in --members.");
    addPath(
        spec,
        CERTS,
        "<directory>",
        false,
        "The directory that 'raftctl certs' has written. Turns on TLS between members, with ca.crt,"
            + " ID.crt and ID.key, and HTTPS if --http has --credentials beyond loopback. Replaced"
            + " files are reloaded without a restart. Default: none, plain text.");
    addPath(
        spec,
        TLS_CERT,
        "<file>",
        false,
        "This member's PEM certificate for TLS between members. Default: from --certs.");
    addPath(
        spec,
        TLS_KEY,
        "<file>",
        false,
        "The private key of --tls-cert in PEM form. Default: from --certs.");
    addPath(
        spec,
        TLS_CA,
        "<file>",
        false,
        "The trusted CA certificate in PEM form. Default: from --certs.");
    addPath(
        spec,
        TLS_DENY,
        "<file>",
        false,
        "The certificates to refuse on the peer port; 'raftctl certs --deny' adds to it. It may be"
            + " empty, and is reloaded without a restart. Default: none.");
    add(
        spec,
        TLS_OPTIONAL,
        "<0|1>",
        false,
        "1 allows plain text beside TLS, to enable or disable TLS by rolling restarts. The peer"
            + " port is unprotected meanwhile. Default: 0.");
  }

  /**
   * Returns the settings of the peer listener.
   *
   * @throws IllegalArgumentException naming the option, its value and the remedy
   */
  static GrpcTransportOptions parse(GivenOptions given) {
    JsonObject transport = given.outside().included("transport");
    // The paths of PEM files are names of flags, so at most their type is left here.
    boolean wantsPem = false;
    for (String store : List.of(TlsNames.KEY_CERT, TlsNames.TRUST)) {
      if (transport.getValue(store) instanceof JsonObject rest
          && (rest.isEmpty() || rest.equals(JsonObject.of("type", "pem")))) {
        transport.remove(store);
        wantsPem = true;
      }
    }
    GrpcTransportOptions options = new GrpcTransportOptions(transport);
    applyTls(given, options, wantsPem);
    String typed = given.text(BIND, "").strip();
    if (typed.isEmpty()) {
      return options;
    }
    Matcher parts = (typed.matches("\\d+") ? PORT : ADDRESS).matcher(typed);
    String host = parts.matches() ? parts.group("host") : "*";
    int port =
        parts.matches() && parts.group("port") != null ? HostAndPort.port(parts.group("port")) : 0;
    boolean hasWrongPort = parts.matches() && parts.group("port") != null && port == 0;
    if (hasWrongPort || host.equals("*") || !OptionText.isHost(host)) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "%s is '%s'; expected host:port, host or port, such as 0.0.0.0:7101",
              BIND,
              typed));
    }
    return options.setBindHost(host.isEmpty() ? null : HostAndPort.plain(host)).setBindPort(port);
  }

  private static void applyTls(GivenOptions given, GrpcTransportOptions options, boolean wanted) {
    if (given.has(CERTS)) {
      if (given.text(CERTS, "").isBlank()) {
        throw new IllegalArgumentException(CERTS + " is ''; expected a directory");
      }
      options.setCerts(given.path(CERTS).toString());
    }
    List<String> missing = new ArrayList<>();
    for (String flag : PEM_FILES) {
      Object store = flag.equals(TLS_CA) ? options.getTrustOptions() : options.getKeyCertOptions();
      if (store != null && given.has(flag)) {
        throw new IllegalArgumentException(
            flag + " is set beside another form of its store in transport: use one form");
      } else if (store == null && !given.has(flag)) {
        missing.add(flag);
      }
    }
    boolean isOptional = OptionText.bool(TLS_OPTIONAL, given.text(TLS_OPTIONAL, "0"));
    boolean denies = given.text(TLS_DENY, null) != null;
    if (given.has(CERTS)) {
      // The directory supplies the CA, or a certificate with its key, but not half of a pair.
      missing.remove(TLS_CA);
      if (missing.size() == 2) {
        missing.clear();
      }
    }
    if (missing.equals(PEM_FILES) && !wanted && !isOptional && !denies) {
      return;
    }
    if (!missing.isEmpty()) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "%s missing: TLS needs %s, or only --certs; 'raftctl certs' creates these files",
              String.join(" and ", missing),
              String.join(", ", PEM_FILES)));
    }
    if (given.has(TLS_CERT)) {
      options.setKeyCertOptions(
          new PemKeyCertOptions()
              .setCertPath(file(given, TLS_CERT))
              .setKeyPath(file(given, TLS_KEY)));
    }
    if (given.has(TLS_CA)) {
      options.setTrustOptions(new PemTrustOptions().addCertPath(file(given, TLS_CA)));
    }
    options
        .setTlsOptional(isOptional)
        .setDenyListPath(
            denies
                ? given.readableFile(TLS_DENY, "create it, even if it is empty").toString()
                : null);
  }

  private static String file(GivenOptions given, String option) {
    return given.readableFile(option, "'raftctl certs' creates one").toString();
  }

  /**
   * Checks that HTTP and peers use different addresses. Vert.x would let two servers in one process
   * share an address, each receiving half of the connections.
   *
   * @throws IllegalArgumentException if the addresses overlap
   */
  static void requireFree(
      HostAndPort http, GrpcTransportOptions peers, String id, List<Member> members) {
    for (Member member : members) {
      boolean isSelf = member.getNodeId().equals(id);
      String host = isSelf && peers.getBindHost() != null ? peers.getBindHost() : member.getHost();
      int port = isSelf && peers.getBindPort() != 0 ? peers.getBindPort() : member.getPort();
      if (port == http.port() && http.overlaps(host)) {
        boolean isBind = isSelf && (peers.getBindHost() != null || peers.getBindPort() != 0);
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "--http is '%s', which %s assigns to the peer port of %s: choose another port",
                http.text(),
                isBind ? BIND : "--members",
                member.getNodeId()));
      }
    }
  }
}
