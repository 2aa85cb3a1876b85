package io.vertxraft.console.impl.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.console.AccessRole;
import io.vertxraft.console.impl.access.CredentialTable.Account;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialTableTest {
  @Test
  void eachKindOfCredentialIdentifiesOnlyItsOwnLine() {
    CredentialTable table =
        CredentialTable.parse(
            """
            # name role credential\r
            alice  Admin  token:with#inside-0123456789   # a comment

            app\twrite sha256:9F9F5111F7B27A781F1F1DDDE5EBC2DD2B796BFC7365C9C28B548E564176929F
            empty  read   sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
            ops    read   certificate
            bob    monitor proxy
            """);

    assertThat(table.byToken("with#inside-0123456789"))
        .isEqualTo(new Account("alice", AccessRole.ADMIN));
    assertThat(table.byToken("0123456789abcdef")).isEqualTo(new Account("app", AccessRole.WRITE));
    assertThat(table.byCertificate("ops")).isEqualTo(new Account("ops", AccessRole.READ));
    assertThat(table.byProxy("bob")).isEqualTo(new Account("bob", AccessRole.MONITOR));
    assertThat(table.byToken("with#inside-012345678")).isNull();
    assertThat(table.byToken("")).as("the hash of an unset variable").isNull();
    assertThat(table.byCertificate("alice")).isNull();
    assertThat(table.byCertificate(null)).isNull();
    assertThat(table.byProxy("ops")).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "token:hidden-0123456789|expected the 3 words",
        "a admin token: hidden-0123456789|expected the 3 words",
        "token:hidden-0123456789 admin a|the name must be",
        "a token:hidden-0123456789 admin|the role must be",
        "a admin hidden-0123456789|the credential must be",
        "a admin token:hidden|at least 16 ASCII characters",
        "a admin sha256:hidden|64 hexadecimal digits",
        "a admin token:hidden-on-the-first-line|the same token",
        "second admin proxy|the same name",
      })
  void anInvalidLineIsReportedByItsNumberWithoutItsText(String line, String problem) {
    String file = "first read token:hidden-on-the-first-line\nsecond read proxy\n" + line;

    assertThatThrownBy(() -> CredentialTable.parse(file))
        .hasMessageStartingWith("line 3: ")
        .hasMessageContaining(problem)
        .hasMessageNotContaining("hidden");
  }

  @Test
  void aFileWithoutCredentialsIsInvalid() {
    assertThatThrownBy(() -> CredentialTable.parse("# truncated\n"))
        .hasMessageContaining("there are no credentials");
  }
}
