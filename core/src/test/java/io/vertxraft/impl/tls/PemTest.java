package io.vertxraft.impl.tls;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files come from OpenSSL; see {@code make.sh} beside them. */
class PemTest {
  private static String text(String file) throws IOException {
    return Files.readString(Path.of("src/test/resources/pem", file));
  }

  private static Pem file(String name) throws IOException {
    return new Pem(name, text(name).getBytes(UTF_8));
  }

  private static Pem edited(String text) {
    return new Pem("edited", text.getBytes(UTF_8));
  }

  @ParameterizedTest
  @CsvSource({"pkcs1,RSA", "sec1,EC", "p521,EC", "pkcs8,EC", "ed25519,Ed", "pss,RSASSA-PSS"})
  void every_form_of_key_is_read(String name, String algorithm) throws IOException {
    assertThat(file(name + ".key").key(file(name + ".crt")).getAlgorithm()).startsWith(algorithm);
  }

  @Test
  void one_file_may_hold_key_and_chain_in_any_order() throws IOException {
    String chain = text("sec1.crt") + text("pkcs1.crt");
    for (Pem both : List.of(edited(text("sec1.key") + chain), edited(chain + text("sec1.key")))) {
      assertThat(both.key(both).getAlgorithm()).isEqualTo("EC");
      assertThat(both.certificates())
          .extracting(certificate -> certificate.getSubjectX500Principal().getName())
          .containsExactly("CN=sec1", "CN=pkcs1");
    }
    assertThat(file("both.pem").key(file("both.pem")).getAlgorithm()).isEqualTo("RSA");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void files_from_windows_are_read(String charset) throws IOException {
    String text = text("both.pem").replace("\n", " \r\n");
    for (String mark : List.of("", "\uFEFF")) {
      Pem both = new Pem("both", (mark + text).getBytes(Charset.forName(charset)));
      assertThat(both.key(both)).isEqualTo(file("pkcs1.key").key(file("pkcs1.crt")));
    }
  }

  @Test
  void a_certificate_that_powershell_has_appended_is_not_skipped() throws IOException {
    ByteArrayOutputStream bundle = new ByteArrayOutputStream();
    bundle.writeBytes(text("sec1.crt").getBytes(UTF_8));
    bundle.writeBytes(text("pkcs1.crt").getBytes(UTF_16LE));
    assertThat(new Pem("bundle", bundle.toByteArray()).certificates()).hasSize(2);
  }

  @Test
  void a_certificate_may_be_der() throws Exception {
    Pem pem = file("sec1.crt");
    assertThat(new Pem("der", pem.certificates().get(0).getEncoded()).certificates())
        .isEqualTo(pem.certificates());
  }

  @ParameterizedTest
  @CsvSource({
    "encrypted-pkcs8.key, sec1.crt, encrypted-pkcs8.key has an encrypted key: remove the passphrase",
    "encrypted-sec1.key, sec1.crt, encrypted-sec1.key has an encrypted key: remove the passphrase",
    "pkcs8.key, sec1.crt, pkcs8.key has a key that does not belong to the first certificate in sec1.crt",
    "p521.key, sec1.crt, p521.key has a key that does not belong",
    "pkcs1.key, sec1.crt, pkcs1.key has a key that does not belong",
    "pkcs1.key, pss.crt, pkcs1.key has a key that does not belong",
    "ed25519.key, pkcs1.crt, ed25519.key has a key that does not belong",
    "sec1.key, ed25519.crt, sec1.key has a key that does not belong",
    "sec1.crt, sec1.crt, sec1.crt is not a PEM private key",
    "sec1.key, sec1.key, sec1.key is not a PEM certificate"
  })
  void a_wrong_file_is_named(String key, String chain, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> file(key).key(file(chain)))
        .withMessageStartingWith(message);
  }

  @Test
  void a_truncated_or_corrupt_file_is_refused() throws IOException {
    String first = text("sec1.crt");
    String second = text("pkcs1.crt");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> edited(first + second.substring(0, 200)).certificates())
        .withMessageContaining("lacks the line '-----END CERTIFICATE-----'");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> edited(first + second.replaceFirst("\n.*\n", "\n")).certificates())
        .withMessageContaining("has a corrupt certificate");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> edited(first.replaceFirst("\n", "\n?")).certificates())
        .withMessageContaining("is not Base64");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> edited("").certificates())
        .withMessageContaining("is not a PEM certificate");
  }
}
