package io.vertxraft.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The page opens or refuses mutated, oversized and deeply nested bundles. Its reader is JavaScript,
 * so this runs in Node.js, with a small heap.
 */
@Tag("browser")
class BundleReaderFuzzTest {
  @Test
  void aBundleIsOpenedOrRefusedWithAnExplanation(@TempDir Path directory) throws Exception {
    DiagnosticBundle bundle =
        new DiagnosticBundle("n1", "fuzzing")
            .frame(1_000, List.of(Reports.follower("n1", "n2", 7), Reports.leader("n2", 7)))
            .event(new RaftEvent().setType(RaftEventType.LEADER_CHANGED).setTimeMs(900));
    JsonObject files = new JsonObject();
    Zips.read(bundle.toBuffer()).forEach(files::put);
    Files.writeString(directory.resolve("files.json"), files.encode());
    Files.writeString(directory.resolve("package.json"), "{\"type\": \"module\"}");
    for (String script : List.of("assets/bundle.js", "assets/zip.js", "/bundle-fuzz.js")) {
      try (InputStream in = DiagnosticBundle.class.getResourceAsStream(script)) {
        Files.copy(in, directory.resolve(script.substring(script.indexOf('/') + 1)));
      }
    }
    String rounds = Integer.toString(40 * Integer.getInteger("noise.seeds", 25));
    Path output = directory.resolve("output");
    Process node =
        new ProcessBuilder(
                "node", "--max-old-space-size=96", "bundle-fuzz.js", "files.json", rounds)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(node.waitFor(3, TimeUnit.MINUTES)).as("it ends").isTrue();
      assertThat(Files.readString(output)).contains("all opened or refused");
    } finally {
      node.destroyForcibly();
    }
  }
}
