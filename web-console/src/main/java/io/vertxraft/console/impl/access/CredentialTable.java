package io.vertxraft.console.impl.access;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.console.AccessRole;
import io.vertxraft.impl.bytes.Digests;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The content of a credentials file. It keeps only hashes of tokens. Errors give line numbers but
 * no text of the file, because any word may be a misplaced token. Immutable once parsed.
 */
final class CredentialTable {
  private static final int TOKEN_CHARS_MIN = 16;
  private static final String TOKEN = "token:";
  private static final String HASH = "sha256:";
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._@+-]{1,128}");
  private static final Pattern COMMENT = Pattern.compile("(^|\\s)#.*");

  /** A user with the role that one line grants. */
  record Account(String name, AccessRole role) {}

  private record Token(byte[] hash, Account account) {}

  private final List<Token> tokens = new ArrayList<>();
  private final Map<String, Account> byCertificate = new HashMap<>();
  private final Map<String, Account> byProxy = new HashMap<>();

  private CredentialTable() {}

  /**
   * Parses a file.
   *
   * @throws IllegalArgumentException naming the line and what it should be
   */
  static CredentialTable parse(String text) {
    CredentialTable table = new CredentialTable();
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String problem = table.add(lines.get(i));
      if (problem != null) {
        throw new IllegalArgumentException(format("line %d: %s", i + 1, problem));
      }
    }
    if (table.tokens.isEmpty() && table.byCertificate.isEmpty() && table.byProxy.isEmpty()) {
      throw new IllegalArgumentException(
          "there are no credentials; add a line such as 'alice admin token:SECRET'");
    }
    return table;
  }

  /** Returns the credentials of a file that {@link #parse} refuses, without its invalid lines. */
  static CredentialTable ofValidLines(String text) {
    CredentialTable table = new CredentialTable();
    text.replace("\ufeff", "").lines().forEach(table::add);
    return table;
  }

  /** Adds a line; returns what is wrong with it, or null. */
  private String add(String line) {
    String content = COMMENT.matcher(line).replaceFirst("").strip();
    return content.isEmpty() ? null : add(content.split("\\s+", -1));
  }

  private String add(String[] words) {
    if (words.length != 3) {
      return format("expected the 3 words NAME ROLE CREDENTIAL, but found %d", words.length);
    }
    if (!NAME.matcher(words[0]).matches()) {
      return "the name must be 1 to 128 characters of A-Z a-z 0-9 . _ @ + -";
    }
    AccessRole role =
        Arrays.stream(AccessRole.values())
            .filter(known -> known.label().equalsIgnoreCase(words[1]))
            .findFirst()
            .orElse(null);
    return role == null
        ? "the role must be monitor, read, write or admin"
        : add(new Account(words[0], role), words[2]);
  }

  private String add(Account account, String credential) {
    if (credential.startsWith(TOKEN)) {
      String token = credential.substring(TOKEN.length());
      return token.length() >= TOKEN_CHARS_MIN && token.matches("[!-~]+")
          ? add(account, sha256(token))
          : format(
              "a token must have at least %d ASCII characters; 'openssl rand -hex 24' makes one",
              TOKEN_CHARS_MIN);
    }
    if (credential.startsWith(HASH)) {
      String hex = credential.substring(HASH.length());
      return hex.matches("[0-9A-Fa-f]{64}")
          ? add(account, HexFormat.of().parseHex(hex))
          : "sha256: must be followed by 64 hexadecimal digits";
    }
    if (!credential.equals("certificate") && !credential.equals("proxy")) {
      return "the credential must be token:SECRET, sha256:HEX, certificate or proxy";
    }
    Map<String, Account> accounts = credential.equals("proxy") ? byProxy : byCertificate;
    return accounts.putIfAbsent(account.name(), account) == null
        ? null
        : format("an earlier '%s' line has the same name; remove one", credential);
  }

  private String add(Account account, byte[] hash) {
    if (byHash(hash) != null) {
      return "an earlier line has the same token; give each line its own";
    }
    tokens.add(new Token(hash, account));
    return null;
  }

  /** Returns the account of a token, or null. */
  Account byToken(String token) {
    // A sha256: line cannot be checked for a short token, such as that of an unset variable.
    return token == null || token.length() < TOKEN_CHARS_MIN ? null : byHash(sha256(token));
  }

  /** Compares with every line in constant time, so that the duration reveals no match. */
  private Account byHash(byte[] hash) {
    Account found = null;
    for (Token token : tokens) {
      if (MessageDigest.isEqual(token.hash(), hash)) {
        found = token.account();
      }
    }
    return found;
  }

  /** Returns the account of a certificate's common name, or null. */
  Account byCertificate(String commonName) {
    return byCertificate.get(commonName);
  }

  /** Returns the account of a user that a proxy has named, or null. */
  Account byProxy(String name) {
    return byProxy.get(name);
  }

  private static byte[] sha256(String token) {
    return Digests.sha256().digest(token.getBytes(StandardCharsets.UTF_8));
  }
}
