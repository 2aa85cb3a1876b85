package io.vertxraft.cli.impl.certs;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.files.FileModes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Set;

/** Writes keys and certificates in PEM format. */
final class PemFile {
  private static final int LINE = 64;
  private static final String KEY = "PRIVATE KEY";
  private static final String CERTIFICATE = "CERTIFICATE";

  private PemFile() {}

  /** Writes a key that is readable only by its owner from the moment the file is created. */
  static void writeKey(Path file, PrivateKey key) throws IOException {
    write(file, KEY, key.getEncoded(), "rw-------");
  }

  static void writeCertificate(Path file, X509Certificate certificate)
      throws IOException, GeneralSecurityException {
    write(file, CERTIFICATE, certificate.getEncoded(), "rw-r--r--");
  }

  private static void write(Path file, String type, byte[] content, String permissions)
      throws IOException {
    String text =
        format(
            "-----BEGIN %s-----\n%s\n-----END %s-----\n",
            type, Base64.getMimeEncoder(LINE, new byte[] {'\n'}).encodeToString(content), type);
    replace(file, text, permissions);
  }

  /** Replaces a text file atomically. */
  static void replace(Path file, String text, String permissions) throws IOException {
    Path fresh = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(fresh);
    try (FileChannel channel =
        FileChannel.open(
            fresh,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            FileModes.of(file, permissions))) {
      ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      channel.force(true);
    }
    Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }
}
