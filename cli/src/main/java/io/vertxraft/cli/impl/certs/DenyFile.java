package io.vertxraft.cli.impl.certs;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.tls.DenyEntries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.LocalDate;
import java.time.ZoneOffset;

/** The deny list in a certificate directory. Additions keep its comments and its order. */
final class DenyFile {
  private final Path file;
  private String text;

  /** Reads the list; starts an empty one if there is none. */
  DenyFile(Path folder) throws IOException {
    file = folder.resolve("denied.txt");
    try {
      text =
          Files.exists(file)
              ? DenyEntries.text(file)
              : "# Denied certificates: 'key SHA256' or 'name NAME'. See raftctl certs --deny.\n";
      DenyEntries.parse(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          format("'%s' is not a deny list: %s", file, e.getMessage()), e);
    }
  }

  Path path() {
    return file;
  }

  boolean denies(String name) {
    return DenyEntries.parse(text).names().contains(name);
  }

  void addName(String name) {
    if (!denies(name)) {
      append("name " + name);
    }
  }

  void addKey(X509Certificate certificate) {
    String key = DenyEntries.keyOf(certificate);
    if (!DenyEntries.parse(text).keys().contains(key)) {
      append(
          format(
              "key %s # %s, valid until %s",
              key,
              certificate.getSubjectX500Principal().getName().replaceAll("\\p{Cntrl}", " "),
              LocalDate.ofInstant(certificate.getNotAfter().toInstant(), ZoneOffset.UTC)));
    }
  }

  private void append(String line) {
    text += (text.isEmpty() || text.endsWith("\n") ? "" : "\n") + line + "\n";
  }

  void save() throws IOException {
    PemFile.replace(file, text, "rw-r--r--");
  }
}
