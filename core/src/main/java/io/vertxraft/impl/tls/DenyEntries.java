package io.vertxraft.impl.tls;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.bytes.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The content of a deny list: lines of {@code key SHA256} or {@code name NAME}, with comments after
 * {@code #}. Keys are listed instead of certificate fingerprints, because the holder of an ECDSA
 * signed certificate can change its fingerprint without invalidating it.
 *
 * @param keys the SHA-256 hashes of the denied public keys, in lower-case hex
 * @param names the denied node ids and client names
 */
public record DenyEntries(Set<String> keys, Set<String> names) {
  /** The list that denies nothing. */
  public static final DenyEntries NONE = new DenyEntries(Set.of(), Set.of());

  private static final int BYTES_MAX = 1024 * 1024;

  /** Copies the sets. */
  public DenyEntries {
    keys = Set.copyOf(keys);
    names = Set.copyOf(names);
  }

  /**
   * Reads the text of a list. Blocks.
   *
   * @throws IllegalArgumentException if the file is too large
   */
  public static String text(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(BYTES_MAX + 1);
      if (bytes.length > BYTES_MAX) {
        throw new IllegalArgumentException(
            "it is larger than 1 MiB: remove the entries of expired certificates");
      }
      return new String(bytes, StandardCharsets.UTF_8);
    }
  }

  /**
   * Parses the text of a list.
   *
   * @throws IllegalArgumentException naming the first line that is not an entry
   */
  public static DenyEntries parse(String text) {
    Set<String> keys = new HashSet<>();
    Set<String> names = new HashSet<>();
    List<String> lines = text.replace("\uFEFF", "").lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String[] words = lines.get(i).split("#", 2)[0].strip().split("\\s+", 2);
      if (words.length == 2 && words[0].equals("name")) {
        names.add(words[1]);
      } else if (words.length == 2 && words[0].equals("key") && isHash(words[1])) {
        keys.add(words[1].toLowerCase(Locale.ROOT));
      } else if (!words[0].isEmpty()) {
        // The line is not quoted, because the path may name a private key by mistake.
        throw new IllegalArgumentException(
            format("line %d is not an entry: use 'key' and 64 hex digits, or 'name NAME'", i + 1));
      }
    }
    return new DenyEntries(keys, names);
  }

  private static boolean isHash(String text) {
    return text.matches("[0-9a-fA-F]{64}");
  }

  /** Returns the hash by which a list denies the key of a certificate. */
  public static String keyOf(Certificate certificate) {
    return Digests.sha256Hex(certificate.getPublicKey().getEncoded());
  }
}
