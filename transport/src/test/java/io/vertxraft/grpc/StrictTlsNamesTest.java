package io.vertxraft.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertxraft.options.OptionReader;
import org.junit.jupiter.api.Test;

class StrictTlsNamesTest {
  @Test
  void aStrictReaderAcceptsTheNamesOfVertx() {
    JsonObject typed =
        JsonObject.of(
            "pemKeyCertOptions", JsonObject.of("keyPath", "n1.key", "certPath", "n1.crt"),
            "pemTrustOptions", JsonObject.of("certPaths", JsonArray.of("ca.crt")));

    GrpcTransportOptions options =
        new GrpcTransportOptions(OptionReader.strict(GrpcTransportOptions.class).read(typed));

    assertThat(((PemKeyCertOptions) options.getKeyCertOptions()).getKeyPath()).endsWith("n1.key");
    assertThat(((PemTrustOptions) options.getTrustOptions()).getCertPaths()).hasSize(1);
  }
}
