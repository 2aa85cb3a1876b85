package io.vertxraft.cli;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.impl.tls.DenyEntries;
import io.vertxraft.impl.tls.Pem;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An operator makes certificates for a group, adds a member, and renews them. */
class CertsTest {
  @TempDir Path directory;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... options) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    List<String> args =
        Stream.concat(Stream.of("certs", folder().toString()), Stream.of(options)).toList();
    return RaftCtl.commandLine(new String[] {"certs"})
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(args.toArray(String[]::new));
  }

  private Path folder() {
    return directory.resolve("keys");
  }

  private X509Certificate certificate(String name) throws IOException {
    return Pem.read(folder().resolve(name + ".crt")).certificates().get(0);
  }

  private Map<String, String> contents() throws IOException {
    Map<String, String> contents = new TreeMap<>();
    try (Stream<Path> files = Files.list(folder())) {
      for (Path file : files.toList()) {
        contents.put(file.getFileName().toString(), Files.readString(file));
      }
    }
    return contents;
  }

  @Test
  @Tag("long")
  void members_and_clients_get_certificates_that_name_them_and_later_ones_are_added()
      throws Exception {
    assertThat(run("--members", "n1=db1.example:7101,n2=10.0.0.2:7101", "--cluster-id", "shop"))
        .as(err.toString())
        .isZero();
    assertThat(out.toString()).contains(format("--certs %s,", folder()));
    assertThat(certificate("n1").getNotAfter()).isAfter(Instant.now().plus(Duration.ofDays(3_640)));
    Map<String, String> before = contents();
    assertThat(before.keySet())
        .containsExactly(
            "ca.crt", "ca.key", "client.crt", "client.key", "n1.crt", "n1.key", "n2.crt", "n2.key");

    X509Certificate authority = certificate("ca");
    for (String name : List.of("n1", "n2", "client")) {
      certificate(name).verify(authority.getPublicKey());
      requireKeyFits(name);
    }
    assertThat(certificate("n1").getSubjectX500Principal().getName()).isEqualTo("CN=n1");
    assertThat(certificate("n1").getSubjectAlternativeNames().toString())
        .contains("raft://shop/n1", "db1.example", "urn:vertx-raft:member");
    assertThat(certificate("client").getSubjectAlternativeNames())
        .containsExactly(List.of(6, "urn:vertx-raft:client"), List.of(6, "raft://client"));
    assertThat(certificate("client").getExtendedKeyUsage())
        .as("clientAuth only")
        .containsExactly("1.3.6.1.5.5.7.3.2");
    assertThat(authority.getBasicConstraints()).isZero();
    assertThat(certificate("n1").getBasicConstraints()).isNegative();

    assertThat(run("--members", "n1,n3")).isZero();
    assertThat(contents()).containsAllEntriesOf(before).containsKey("n3.key");
    certificate("n3").verify(authority.getPublicKey());
    assertThat(certificate("n3").getSubjectAlternativeNames())
        .containsExactly(List.of(6, "urn:vertx-raft:member"));

    assertThat(run("--members", "n1", "--renew", "--days", "9")).isZero();
    assertThat(contents().get("ca.key")).isEqualTo(before.get("ca.key"));
    assertThat(contents().get("n1.key")).isNotEqualTo(before.get("n1.key"));
    assertThat(contents().get("n2.key")).isEqualTo(before.get("n2.key"));
    requireKeyFits("n1");
  }

  @Test
  @Tag("long")
  void a_name_is_denied_with_its_key_and_a_file_only_by_its_key() throws Exception {
    assertThat(run("--members", "n1")).isZero();
    String clientFile = folder().resolve("client.crt").toString();
    assertThat(run("--deny", "n1," + clientFile)).as(err.toString()).isZero();
    String list = contents().get("denied.txt");
    assertThat(DenyEntries.parse(list).names()).containsExactly("n1");
    assertThat(DenyEntries.parse(list).keys())
        .containsExactlyInAnyOrder(
            DenyEntries.keyOf(certificate("n1")), DenyEntries.keyOf(certificate("client")));

    assertThat(run("--deny", "n1")).isZero();
    for (String wrong : List.of("n11", "ca")) {
      assertThat(run("--deny", wrong)).isNotZero();
      assertThat(err.toString()).contains(wrong + ".crt");
    }
    assertThat(run("--members", "n1", "--renew")).isNotZero();
    assertThat(err.toString()).contains("'n1' is denied in");
    assertThat(contents()).containsEntry("denied.txt", list);
  }

  private void requireKeyFits(String name) throws Exception {
    X509Certificate certificate = certificate(name);
    Path file = folder().resolve(name + ".key");
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(Pem.read(file).key(new Pem("the certificate", certificate.getEncoded())));
    byte[] signed = signature.sign();
    signature.initVerify(certificate);
    assertThat(signature.verify(signed)).isTrue();
    if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
          .isEqualTo("rw-------");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "n1,n1|client|'n1' is named twice",
        "n1,n2|n2|'n2' is named twice",
        "ca|client|which is reserved for the CA files",
        "n/1|client|--members 'n/1' is not valid",
        ",|client|--members is empty",
      })
  void names_that_would_mix_up_files_are_refused(String members, String clients, String message) {
    assertThat(run("--members", members, "--clients", clients)).isEqualTo(ExitCodes.USAGE);

    assertThat(err.toString()).contains(message);
    assertThat(folder()).doesNotExist();
  }

  @Test
  void an_incomplete_authority_is_reported_and_left_unchanged() throws IOException {
    Files.createDirectory(folder());
    Files.writeString(folder().resolve("ca.key"), "mine");

    assertThat(run("--members", "n1")).isEqualTo(ExitCodes.USAGE);
    assertThat(err.toString())
        .contains("ca.key' exists without '")
        .contains("move the other one away");
    assertThat(contents()).isEqualTo(Map.of("ca.key", "mine"));

    Files.writeString(folder().resolve("ca.crt"), "mine, too");
    assertThat(run("--members", "n1")).isEqualTo(ExitCodes.USAGE);
    assertThat(err.toString()).contains("ca.crt' is not a PEM certificate");
  }
}
