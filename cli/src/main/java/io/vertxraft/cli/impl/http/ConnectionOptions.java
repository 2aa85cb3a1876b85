package io.vertxraft.cli.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.cli.impl.output.FailureText;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.impl.tls.CertsDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options for connecting to a console, shared by the commands for running members. */
public final class ConnectionOptions {
  private static final int TIMEOUT_SECONDS_MAX = 86_400;
  private static final Set<String> OWN_HEADERS =
      Set.of("connection", "content-length", "expect", "host", "transfer-encoding", "upgrade");

  @Option(
      names = "--url",
      split = "[,\n]",
      splitSynopsisLabel = ",",
      paramLabel = "URL",
      defaultValue = "${RAFTCTL_URL:-http://127.0.0.1:8080/raft/}",
      description = {
        "URL or HOST:PORT of a member's console (default: ${DEFAULT-VALUE}).",
        "HOST:PORT means HTTPS with a certificate, and with a token or header beyond loopback.",
        "With several, comma-separated or repeated, raftctl fails over between them.",
        "The environment variable RAFTCTL_URL overrides the default."
      })
  private List<String> urls;

  @Option(
      names = "--group",
      paramLabel = "ID",
      description = "The group, if the console serves several.")
  private String groupId;

  @Option(
      names = {"-H", "--header"},
      split = "\n",
      splitSynopsisLabel = "",
      paramLabel = "'NAME: VALUE'",
      description =
          "An HTTP header to send; repeatable. An Authorization header replaces the token.")
  private List<String> headers = List.of();

  @Option(
      names = "--token",
      hidden = true,
      paramLabel = "TOKEN",
      defaultValue = "${RAFTCTL_TOKEN:-}")
  private String token;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description =
          "A file that contains the bearer token (default: the environment variable RAFTCTL_TOKEN).")
  private Path tokenFile;

  @Option(
      names = "--certs",
      paramLabel = "DIR",
      description =
          "A directory of 'raftctl certs': trusts its ca.crt, and presents its client.crt if it exists.")
  private Path certs;

  @Option(
      names = "--cert",
      paramLabel = "FILE",
      description = "A PEM client certificate for HTTPS.")
  private Path certificate;

  @Option(names = "--key", paramLabel = "FILE", description = "The PEM private key of --cert.")
  private Path key;

  @Option(
      names = "--cacert",
      paramLabel = "FILE",
      description = {"PEM certificates to trust for HTTPS, instead of the JDK's trust store."})
  private Path trusted;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = {
        "Timeout for each response (default: 10; actions and bundles: 120; backups: 3600).",
        "If it is set, it also limits the wait for the end of an action.",
        "For 'watch' it applies to the first status."
      })
  private String timeout;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  /**
   * Returns a client for the console, scoped to {@code --group} if that is set.
   *
   * @param timeoutSecondsDefault used unless {@code --timeout} is set
   */
  public ConsoleClient open(int timeoutSecondsDefault) {
    return open(timeoutSecondsDefault, groupId);
  }

  /** Returns a client for the console's mount path, ignoring {@code --group}. */
  public ConsoleClient openRoot(int timeoutSecondsDefault) {
    return open(timeoutSecondsDefault, null);
  }

  private ConsoleClient open(int timeoutSecondsDefault, String group) {
    int seconds = timeout == null ? timeoutSecondsDefault : seconds();
    if ((certificate == null) != (key == null)) {
      throw wrong("a client certificate needs both --cert and --key");
    }
    try {
      return new ConsoleClient(endpoints(group), seconds, timeout != null);
    } catch (IllegalArgumentException e) {
      throw wrong(e.getMessage());
    }
  }

  private List<Endpoint> endpoints(String group) {
    Map<String, String> sent = sent();
    // TLS is set up only if needed, because it takes longer than everything else.
    ClientTls tls = configuredTls();
    String scheme = tls == null ? "http" : "https";
    List<Endpoint> endpoints = new ArrayList<>();
    for (String url : urls) {
      if (url.isBlank()) {
        continue;
      }
      ConsoleAddress address = ConsoleAddress.parse(url, scheme);
      // Any header may be a credential, so only an explicit http:// sends one in plain text.
      if (!sent.isEmpty() && !address.isLoopback()) {
        address = ConsoleAddress.parse(url, "https");
      }
      if (address.isSecure() && tls == null) {
        tls = new ClientTls(null, null, null);
      } else if (!address.isSecure()
          && sent.containsKey("Authorization")
          && !address.isLoopback()) {
        spec.commandLine()
            .getErr()
            .println(
                format(
                    "raftctl: warning: credentials for %s are not encrypted: use https://",
                    address));
      }
      endpoints.add(new Endpoint(address, sent, address.isSecure() ? tls : null, group));
    }
    if (endpoints.isEmpty()) {
      throw wrong("--url is empty: use an address like http://127.0.0.1:8080/raft/");
    }
    return endpoints;
  }

  /** Returns null if no file is set. */
  private ClientTls configuredTls() {
    if (certs == null) {
      return trusted == null && certificate == null
          ? null
          : new ClientTls(trusted, certificate, key);
    }
    CertsDirectory files = new CertsDirectory(certs.toString());
    Path authority =
        trusted == null ? Path.of(files.certificate(CertsDirectory.AUTHORITY)) : trusted;
    if (trusted == null && !Files.exists(authority)) {
      throw wrong(
          format(
              "--certs is '%s', but '%s' is missing: 'raftctl certs' creates it",
              certs, authority));
    }
    Path client = Path.of(files.certificate(CertsDirectory.CLIENT));
    return certificate == null && Files.exists(client)
        ? new ClientTls(authority, client, Path.of(files.key(CertsDirectory.CLIENT)))
        : new ClientTls(authority, certificate, key);
  }

  private int seconds() {
    try {
      int seconds = OptionText.number("--timeout", "timeout-s", timeout).intValueExact();
      if (seconds >= 1 && seconds <= TIMEOUT_SECONDS_MAX) {
        return seconds;
      }
    } catch (IllegalArgumentException | ArithmeticException e) {
      // Reported below.
    }
    throw wrong(format("--timeout is %s: use 1 to %d seconds", timeout, TIMEOUT_SECONDS_MAX));
  }

  private Map<String, String> sent() {
    Map<String, String> sent = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (String header : headers) {
      int colon = header.indexOf(':');
      // The value may be a secret, so the error does not quote it.
      String name = colon < 1 ? "" : header.substring(0, colon).strip();
      if (!name.matches("[!#$%&'*+.^_`|~0-9A-Za-z-]+")) {
        throw wrong("a --header does not have the form 'Name: value'");
      }
      String value = header.substring(colon + 1).strip();
      if (OWN_HEADERS.contains(name.toLowerCase(Locale.ROOT)) || !isHeaderValue(value)) {
        throw wrong(
            "a --header cannot be sent: its value is not allowed in HTTP, or raftctl sets it itself");
      }
      sent.put(name, value);
    }
    String bearer = tokenFile == null ? token.strip() : readToken();
    if (!isHeaderValue(bearer)) {
      throw wrong("the token contains a line break or another character that HTTP does not allow");
    }
    if (!bearer.isEmpty()) {
      sent.putIfAbsent("Authorization", "Bearer " + bearer);
    }
    return sent;
  }

  private static boolean isHeaderValue(String value) {
    for (int i = 0; i < value.length(); i++) {
      char next = value.charAt(i);
      if ((next < ' ' && next != '\t') || next == 0x7f || next > 0xff) {
        return false;
      }
    }
    return true;
  }

  private String readToken() {
    String text;
    try {
      text = OptionText.ofFile("it", Files.readAllBytes(tokenFile)).strip();
    } catch (IOException | IllegalArgumentException e) {
      throw wrong(format("--token-file '%s' cannot be read: %s", tokenFile, FailureText.of(e)));
    }
    if (text.isEmpty()) {
      throw wrong(format("--token-file '%s' is empty: it must contain only the token", tokenFile));
    }
    return text;
  }

  private ParameterException wrong(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
