package io.vertxraft.impl.options;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Classifies environment variables and system properties by their names. */
final class VariableNames {
  /** What Kubernetes sets for each Service; one named raft-console sets RAFT_CONSOLE_PORT. */
  private static final Pattern SERVICE_LINK =
      Pattern.compile(
          "\\w+_(PORT=(tcp|udp|sctp)://|(SERVICE_(HOST|PORT)|PORT_\\d+_(TCP|UDP|SCTP))\\w*=).*");

  /** Variables of the project's programs and scripts that begin with another one's prefix. */
  private static final List<String> OF_PROGRAMS =
      List.of("RAFT_KV_", "RAFT_COORDINATOR_", "VERTX_RAFT_CACHE", "RAFTCTL_JAR");

  /** Matches one word of a name, in lower case. */
  private static final Pattern SECURITY =
      Pattern.compile(
          ".*(tls|cert|keystore|trust|credential|passw|passphrase|secret|token|secur|encrypt).*"
              + "|(use)?ssl.*|https|(api|private)?keys?|key(file|path)|ca(file|path)?|crl|crt|pem|jks|pfx|p12|pkcs\\d*"
              + "|auth[nz]?|authentic.*|authori[sz].*|deny.*|allow.*|prox(y|ies)|actions|acl");

  private static final String PROTECTIONS =
      "credentials(file)?|(http)?tls(cert|key|ca|deny)|cacert|certs|denylistpath|allowedhosts"
          + "|adminactions|rowsreadonly";

  static final String UNUSED = " is empty, and therefore unused: set or remove it";
  static final String UNPROTECTED = " is empty, which turns a protection off: set or remove it";

  private VariableNames() {}

  /** Returns whether a variable with this prefix was set by Kubernetes or for another program. */
  static boolean isForeign(String prefix, String key, String value) {
    return isServiceLink(key, value)
        || OF_PROGRAMS.stream().anyMatch(other -> key.startsWith(other) && !other.equals(prefix));
  }

  private static boolean isServiceLink(String key, String value) {
    return SERVICE_LINK.matcher(key + "=" + value).matches();
  }

  /** Returns whether a name, which may be null, is about encryption or access control. */
  static boolean concernsSecurity(String name) {
    // Scripts keep the token of a client in such a variable.
    return name != null
        && !name.equals("TOKEN")
        && words(name).stream().anyMatch(SECURITY.asMatchPredicate());
  }

  /** Returns whether a connection or the data is less protected without this option. */
  static boolean protects(String name) {
    return OptionNames.plain(name).matches(PROTECTIONS);
  }

  /** Returns the variable of an option or flag. */
  static String of(String prefix, String name) {
    return prefix + String.join("_", words(name)).toUpperCase(Locale.ROOT);
  }

  /** Splits a name of any spelling into words in lower case. */
  static List<String> words(String name) {
    String spaced = name.replaceAll("([a-z0-9])([A-Z])", "$1 $2").toLowerCase(Locale.ROOT);
    return Arrays.stream(spaced.split("[-_. ]+")).filter(word -> !word.isEmpty()).toList();
  }
}
