package io.vertxraft.impl.tls;

import static io.vertxraft.impl.text.Text.format;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A PEM file with certificates, a private key or both. It is the only reader of that format, so the
 * ports and {@code raftctl} accept the same files. Unusable content causes an {@link
 * IllegalArgumentException}, whose message names the file and never shows a key.
 */
public final class Pem {
  private static final int BYTES_MAX = 1024 * 1024;
  private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----");

  private static final int DER_SEQUENCE = 0x30;
  private static final int DER_OCTETS = 0x04;
  private static final int DER_LONG_FORM = 0x80;
  private static final byte[] DER_ZERO = {2, 1, 0};

  private final String name;
  private final byte[] bytes;

  private record Block(String label, String body) {}

  /**
   * Wraps the content of a file.
   *
   * @param name the subject of error messages, such as a quoted path
   */
  public Pem(String name, byte[] bytes) {
    this.name = name;
    this.bytes = bytes.clone();
  }

  /** Reads a file. Blocks. */
  public static Pem read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(BYTES_MAX + 1);
      if (bytes.length > BYTES_MAX) {
        throw new IOException(
            format("'%s' is larger than 1 MiB: check that it is the right file", file));
      }
      return new Pem("'" + file + "'", bytes);
    }
  }

  /** Returns the certificates in the order of the file; at least one. Also accepts DER. */
  public List<X509Certificate> certificates() {
    List<byte[]> encoded =
        blocks().stream()
            .filter(block -> block.label().equals("CERTIFICATE"))
            .map(this::decode)
            .toList();
    List<X509Certificate> certificates = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (byte[] one : encoded.isEmpty() ? List.of(bytes) : encoded) {
        factory
            .generateCertificates(new ByteArrayInputStream(one))
            .forEach(certificate -> certificates.add((X509Certificate) certificate));
      }
    } catch (CertificateException e) {
      if (!encoded.isEmpty()) {
        throw unusable("has a corrupt certificate (" + e.getMessage() + "): copy it again", e);
      }
    }
    if (certificates.isEmpty()) {
      throw unusable("is not a PEM certificate: use a file with a line 'BEGIN CERTIFICATE'", null);
    }
    return certificates;
  }

  /**
   * Returns the first private key, which may have the form PKCS #8, PKCS #1 or SEC 1.
   *
   * @param chain the file whose first certificate the key must belong to
   */
  public PrivateKey key(Pem chain) {
    Block block = keyBlock();
    PublicKey owner = chain.certificates().get(0).getPublicKey();
    byte[] encoded = block.label().equals("PRIVATE KEY") ? decode(block) : pkcs8(block, owner);
    GeneralSecurityException cause = null;
    try {
      PrivateKey key =
          KeyFactory.getInstance(owner.getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(encoded));
      if (TlsManagers.isPair(key, owner)) {
        return key;
      }
    } catch (NoSuchAlgorithmException e) {
      throw unusable(
          format(
              "needs the algorithm %s, which this Java runtime lacks: use an RSA, EC or Ed25519"
                  + " key; the last two need the JDK module jdk.crypto.ec",
              owner.getAlgorithm()),
          e);
    } catch (GeneralSecurityException e) {
      cause = e;
    }
    throw unusable(
        format(
            "has a key that does not belong to the first certificate in %s%s: use the key for"
                + " which that %s certificate was issued, and list its issuers after it",
            chain.name,
            cause == null ? "" : ", is corrupt or has a curve that Java does not support",
            owner.getAlgorithm()),
        cause);
  }

  private Block keyBlock() {
    Block block =
        blocks().stream()
            .filter(one -> one.label().endsWith("PRIVATE KEY"))
            .findFirst()
            .orElseThrow(
                () ->
                    unusable(
                        "is not a PEM private key: use a file with a line 'BEGIN PRIVATE KEY'",
                        null));
    if (block.label().startsWith("ENCRYPTED") || block.body().contains("Proc-Type:")) {
      throw unusable(
          "has an encrypted key: remove the passphrase with 'openssl pkey -in OLD -out NEW'", null);
    }
    if (!block.label().matches("(RSA |EC )?PRIVATE KEY")) {
      throw unusable(
          format("has a key of the form %s: convert it to PKCS #8", block.label()), null);
    }
    return block;
  }

  private List<Block> blocks() {
    // PEM is ASCII, so dropping the zero bytes decodes UTF-16, even where it was appended to UTF-8.
    String text = new String(bytes, StandardCharsets.ISO_8859_1).replace("\0", "");
    List<Block> blocks = new ArrayList<>();
    Matcher begin = BEGIN.matcher(text);
    int from = 0;
    while (begin.find(from)) {
      String last = "-----END " + begin.group(1) + "-----";
      int end = text.indexOf(last, begin.end());
      if (end < 0) {
        throw unusable(format("lacks the line '%s': copy the whole file", last), null);
      }
      blocks.add(new Block(begin.group(1), text.substring(begin.end(), end)));
      from = end + last.length();
    }
    return blocks;
  }

  private byte[] decode(Block block) {
    try {
      return Base64.getDecoder().decode(block.body().replaceAll("\\s", ""));
    } catch (IllegalArgumentException e) {
      throw unusable(format("has a %s that is not Base64: copy it again", block.label()), null);
    }
  }

  /**
   * Converts PKCS #1 or SEC 1 to PKCS #8, the only form that the JDK reads. That adds a version and
   * the algorithm identifier, which is the first element of the encoded public key.
   */
  private byte[] pkcs8(Block block, PublicKey owner) {
    byte[] info = owner.getEncoded();
    int start = contentStart(info, 0);
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    content.writeBytes(DER_ZERO);
    content.write(info, start, contentStart(info, start) - start + contentLength(info, start));
    content.writeBytes(element(DER_OCTETS, decode(block)));
    return element(DER_SEQUENCE, content.toByteArray());
  }

  private static int contentStart(byte[] der, int element) {
    int first = Byte.toUnsignedInt(der[element + 1]);
    return element + 2 + Math.max(0, first - DER_LONG_FORM);
  }

  private static int contentLength(byte[] der, int element) {
    int size = contentStart(der, element) - element - 2;
    return size == 0 ? der[element + 1] : new BigInteger(1, der, element + 2, size).intValue();
  }

  private static byte[] element(int tag, byte[] content) {
    ByteArrayOutputStream der = new ByteArrayOutputStream();
    der.write(tag);
    int size = 1;
    if (content.length >= DER_LONG_FORM) {
      size = Integer.BYTES - Integer.numberOfLeadingZeros(content.length) / Byte.SIZE;
      der.write(DER_LONG_FORM + size);
    }
    for (int i = size - 1; i >= 0; i--) {
      der.write(content.length >> (i * Byte.SIZE));
    }
    der.writeBytes(content);
    return der.toByteArray();
  }

  private IllegalArgumentException unusable(String problem, Exception cause) {
    return new IllegalArgumentException(name + " " + problem, cause);
  }
}
