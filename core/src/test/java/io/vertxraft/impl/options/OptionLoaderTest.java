package io.vertxraft.impl.options;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TrustOptions;
import io.vertxraft.RaftOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No setting is lost silently, whatever its source. */
class OptionLoaderTest {
  /** The shape of an application's options. */
  public interface Root {
    void setRaft(RaftOptions raft);

    void setData(String data);

    void setCredentials(String credentials);

    void setTrustOptions(TrustOptions trust);
  }

  private final List<String> warnings = new ArrayList<>();
  @TempDir Path directory;

  private OptionLoader loader() {
    return new OptionLoader(OptionSchema.of(Root.class, "raft"), "RAFT_", warnings::add);
  }

  private static JsonObject json(String text) {
    return new JsonObject(text.replace('\'', '"'));
  }

  private String outcome(String name, String value) {
    try {
      assertThat(loader().addEnvironment(Map.of(name, value)).toJson()).isEmpty();
      assertThat(warnings).allMatch(text -> text.contains(name) && !text.contains("hidden"));
      return warnings.isEmpty() ? "foreign" : "logged";
    } catch (IllegalArgumentException e) {
      assertThat(e.getMessage()).contains(name).doesNotContain("hidden");
      return "refused";
    }
  }

  @ParameterizedTest
  @CsvSource({
    "RAFT_PORT,                      hidden,              logged",
    "RAFT_DATA_DIR,                  hidden,              logged",
    "RAFT_AUTHOR,                    hidden,              logged",
    "RAFT_DATA,                      ' ',                 logged",
    "RAFT_CREDENTIALS,               '',                  refused",
    "RAFT_TRUST_OPTIONS_CERT_PATH,   ' ',                 refused",
    "RAFT_TRUST_OPTIONS_PATH,        hidden,              refused",
    "RAFT_TLS,                       '',                  logged",
    "RAFT_TOKEN,                     hidden,              logged",
    "RAFT_TRUST_OPTIONS_CERT_VALUE,  hidden.pem,          refused",
    "RAFT_MEMBER,                    hidden,              refused",
    "RAFT_SNAPSHOTS_COLOUR,          hidden,              refused",
    "RAFT_TLS,                       hidden,              refused",
    "RAFT_SSL_ENABLED,               hidden,              refused",
    "RAFT_CA_FILE,                   hidden,              refused",
    "RAFT_ADMIN_TOKEN,               hidden,              refused",
    "RAFT_CREDENTAILS,               hidden,              refused",
    "RAFT_TRUST_OPTIONS_PASSWROD,    hidden,              refused",
    "RAFT_PORT,                      tcp://10.0.0.1:7101, foreign",
    "RAFT_SERVICE_HOST,              10.0.0.1,            foreign",
    "RAFT_TLS_SERVICE_PORT_HTTPS,    443,                 foreign",
    "RAFT_SNAPSHOTS_PORT_80_TCP_ADDR, 10.0.0.1,           foreign",
    "RAFT_KV_TLS_CERT,               hidden,              foreign",
    "RAFT_COORDINATOR_CREDENTIALS,   hidden,              foreign",
  })
  void aVariableWithoutEffectIsRefusedOrLogged(String name, String value, String outcome) {
    assertThat(outcome(name, value)).isEqualTo(outcome);
  }

  @Test
  void aLaterSourceOverridesSingleOptions() {
    JsonObject merged =
        loader()
            .add(json("{'data': 'a', 'trustOptions': {'type': 'pem', 'certPaths': ['old']}}"))
            .addEnvironment(
                Map.of(
                    "RAFT_DATA", "b\r",
                    "RAFT_ADDRESS_PATTERN", "{id}.raft:7101",
                    "RAFT_SNAPSHOTS", "{\"kept\": 3, \"entries\": 4}",
                    "RAFT_SNAPSHOTS_KEPT", "5",
                    "RAFT_TRUST_OPTIONS_CERT_PATH", "new, too"))
            .addProperties(Map.of("raft.electionTimeout", "2s"))
            .toJson();

    assertThat(json(merged.encode()))
        .isEqualTo(
            json(
                """
                {'data': 'b', 'trustOptions': {'type': 'pem', 'certPaths': ['new, too']},
                 'raft': {'addressPattern': '{id}.raft:7101', 'electionTimeoutMs': 2000,
                          'snapshots': {'kept': 5, 'entries': 4}}}"""));
    assertThat(warnings).isEmpty();
  }

  @Test
  void aPasswordLosesOnlyItsLineEnd() {
    OptionLoader loader = pfx().addEnvironment(Map.of("RAFT_TRUST_OPTIONS_PASSWORD", " a \r\n"));

    assertThat(password(loader)).isEqualTo(" a ");
  }

  private OptionLoader pfx() {
    return loader().add(json("{'trustOptions': {'type': 'pfx'}}"));
  }

  private static String password(OptionLoader loader) {
    return loader.toJson().getJsonObject("trustOptions").getString("password");
  }

  @Test
  void theEmptyPasswordOfAStoreIsKept() throws IOException {
    Path file = Files.writeString(directory.resolve("options"), "trustOptions.password=\n");

    assertThat(password(pfx().add(json("{'trustOptions': {'password': ''}}")))).isEmpty();
    assertThat(password(pfx().addFile(file))).isEmpty();
    assertThat(password(pfx().addEnvironment(Map.of("RAFT_TRUST_OPTIONS_PASSWORD", "")))).isEmpty();
    assertThat(password(loader().add(pfx().addFile(file).toJson()))).isEmpty();
    assertThat(password(pfx())).isNull();
    assertThat(warnings).isEmpty();
  }

  @Test
  void anEmptyPasswordWithoutAStoreIsUnused() {
    OptionLoader loader = loader().addEnvironment(Map.of("RAFT_KEY_CERT_OPTIONS_PASSWORD", ""));

    assertThat(loader.toJson()).isEqualTo(new JsonObject());
    assertThat(loader.toJson()).isEqualTo(new JsonObject());
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("PASSWORD is empty, and therefore unused");
  }

  @ParameterizedTest
  @CsvSource({"pemTrustOptions, RAFT_TRUST_OPTIONS", "trustOptions, RAFT_PEM_TRUST_OPTIONS"})
  void eachNameOfAStoreOverridesTheOther(String key, String variable) {
    OptionLoader loader = loader().add(JsonObject.of(key, json("{'certPaths': ['old']}")));

    assertThat(loader.addEnvironment(Map.of(variable + "_CERT_PATH", "new")).toJson())
        .isEqualTo(json("{'trustOptions': {'type': 'pem', 'certPaths': ['new']}}"));
  }

  @Test
  void aCertificateValueIsPemTextOrBase64() {
    String pem = "O=a, CN=???\n-----BEGIN CERTIFICATE-----\nAQID\n-----END CERTIFICATE-----";
    for (String text : List.of(pem, Base64.getMimeEncoder().encodeToString(pem.getBytes(UTF_8)))) {
      JsonObject json =
          loader().addEnvironment(Map.of("RAFT_TRUST_OPTIONS_CERT_VALUES", text)).toJson();

      assertThat(new PemTrustOptions(json.getJsonObject("trustOptions")).getCertValues())
          .singleElement()
          .hasToString(pem);
    }
  }

  @Test
  void anEmptyVariableLeavesTheProtectionOfAFileOn() {
    OptionLoader loader = loader().add(json("{'credentials': 'a'}"));

    assertThat(loader.addEnvironment(Map.of("RAFT_CREDENTIALS", "")).toJson())
        .isEqualTo(json("{'credentials': 'a'}"));
    assertThat(warnings).singleElement().asString().contains("RAFT_CREDENTIALS is empty");
  }

  @Test
  void aNestedYamlFileIsRefusedAsSuch() throws IOException {
    Path file = Files.writeString(directory.resolve("raft.yaml"), "members:\n  - n1=h:1\n");

    assertThatThrownBy(() -> loader().addFile(file)).hasMessageContaining("YAML is not supported");
  }

  @Test
  void anEmptyValueIsJudgedAfterAllSources() {
    loader()
        .add(json("{'credentials': ''}"))
        .addEnvironment(
            Map.of(
                "RAFT_CREDENTIALS", "a",
                "RAFT_TRUST_OPTIONS_CERT_PATH", "",
                "RAFT_PEM_TRUST_OPTIONS_CERT_VALUE", "AQID",
                "RAFT_KEY_CERT_OPTIONS_ALIAS", ""))
        .toJson();

    assertThat(warnings).hasSize(3).allMatch(text -> text.contains("therefore unused"));
  }

  @Test
  void aStoreWithoutContentProtectsNothing() {
    assertThatThrownBy(pfx().addEnvironment(Map.of("RAFT_TRUST_OPTIONS_PATH", ""))::toJson)
        .hasMessageContaining("RAFT_TRUST_OPTIONS_PATH is empty, which turns a protection off");
  }

  @Test
  void aCertificateValueThatJoinsAnEarlierPathIsReported() {
    JsonObject file = json("{'pemTrustOptions': {'certPaths': ['old']}}");
    String value = "RAFT_TRUST_OPTIONS_CERT_VALUE";

    loader().add(file).addEnvironment(Map.of(value, "AQID", "RAFT_TRUST_OPTIONS_CERT_PATH", "a"));
    assertThat(warnings).isEmpty();
    loader().add(file).addEnvironment(Map.of(value, "AQID"));
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("SECURITY", value + " does not replace trustOptions.certPaths");
  }

  @Test
  void aCertificatePathImpliesPem() {
    assertThat(loader().addEnvironment(Map.of("RAFT_TRUST_OPTIONS_CERT_PATH", "a")).toJson())
        .isEqualTo(json("{'trustOptions': {'type': 'pem', 'certPaths': ['a']}}"));
  }

  @Test
  void aTlsSettingThatVertxWouldIgnoreIsRefused() {
    OptionLoader loader = loader().add(json("{'trustOptions': {'type': 'pem', 'certPath': 'a'}}"));

    assertThatThrownBy(loader.addEnvironment(Map.of("RAFT_TRUST_OPTIONS_PATH", "b.p12"))::toJson)
        .hasMessageContainingAll("RAFT_TRUST_OPTIONS_PATH", "the type pem does not use");
    assertThatThrownBy(() -> loader().add(json("{'trustOptions': {'pasword': 'a'}}")))
        .hasMessageContaining("did you mean 'trustOptions.password'?");
  }

  @Test
  void twoVariablesMayNotContradictEachOther() {
    assertThatThrownBy(
            () -> loader().addEnvironment(Map.of("RAFT_NODE_ID", "a", "RAFT_RAFT_NODE_ID", "b")))
        .hasMessageContainingAll("RAFT_NODE_ID", "RAFT_RAFT_NODE_ID", "appears twice");
  }

  @Test
  void theSourcesIncludeThoseWithoutEffect() {
    OptionLoader loader = loader().add(new JsonObject());

    assertThat(loader.addEnvironment(Map.of("HOME", "/", "RAFT_SERVICE_PORT", "1")).sources())
        .isEmpty();
    assertThat(loader.addEnvironment(Map.of("RAFT_VOTERS", "a", "RAFT_DATA", "")).sources())
        .containsExactly("environment variable RAFT_DATA", "environment variable RAFT_VOTERS");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"nodeId\": \"n1 \",\n \"members\": {\"n1\": \"h:1\"}, \"address\": \" h:1\"} \n",
        "nodeId = n1 \nmembers.n1 = h:1\t\naddress: h:1",
        "node-id=n1\nmembers.0.nodeId=n1\nmembers.0.host=h\nmembers.0.port=1\naddress=h:1\n",
        "export RAFT_NODE_ID=\"n1\"\nRAFT_MEMBERS={\"n1\": \"h:1\"}\nRAFT_ADDRESS='h:1'\n"
      })
  void aFileIsReadHoweverItWasSaved(String text) throws IOException {
    String windows = "\uFEFF" + text.replace("\n", "\r\n");
    List<byte[]> contents = new ArrayList<>(List.of(text.getBytes(UTF_8), windows.getBytes(UTF_8)));
    if (text.startsWith("{")) {
      contents.addAll(List.of(windows.getBytes(UTF_16LE), windows.getBytes(UTF_16BE)));
    }
    for (byte[] content : contents) {
      Path file = Files.write(directory.resolve("options"), content);
      RaftOptions raft = new RaftOptions(loader().addFile(file).toJson().getJsonObject("raft"));

      assertThat(raft.getNodeId() + " " + raft.getMembers() + " " + raft.getAddress())
          .isEqualTo("n1 [n1=h:1] h:1");
    }
  }
}
