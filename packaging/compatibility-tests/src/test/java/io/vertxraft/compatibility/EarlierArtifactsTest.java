package io.vertxraft.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** japicmp runs in each module, and so cannot notice a module that is gone or skips it. */
class EarlierArtifactsTest {
  private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");
  private static final Pattern OWN_ID = Pattern.compile("(?m)^  <artifactId>(.+)</artifactId>");
  private static final Path ROOT = Path.of("../..");

  @ParameterizedTest
  @MethodSource("io.vertxraft.compatibility.EarlierRelease#sinceHosts")
  void every_artifact_is_still_published_and_compared(EarlierRelease release) throws IOException {
    Map<String, String> poms = poms();
    Names artifacts = Names.parse(release.lines("artifacts.txt"));

    assertThat(poms.keySet()).containsAll(artifacts.names());
    for (String line : artifacts.lines()) {
      String id = line.split(":", 2)[0];
      assertThat(poms.get(id)).as(id).doesNotContain("<maven.deploy.skip>");
      if (line.endsWith(": bom")) {
        assertThat(poms.get("vertx-raft-bom")).contains("<artifactId>" + id + "</artifactId>");
      }
      if (Files.exists(release.file(id + ".jar"))) {
        assertThat(poms.get(id)).as(id).doesNotContain("<japicmp.skip>");
      }
    }
  }

  /** Returns the text of each module's pom by artifact id. */
  private static Map<String, String> poms() throws IOException {
    Map<String, String> poms = new TreeMap<>();
    String parent = Files.readString(ROOT.resolve("pom.xml"));
    poms.put(ownId(parent), parent);
    for (String module : MODULE.matcher(parent).results().map(found -> found.group(1)).toList()) {
      String pom = Files.readString(ROOT.resolve(module).resolve("pom.xml"));
      poms.put(ownId(pom), pom);
    }
    return poms;
  }

  private static String ownId(String pom) {
    return OWN_ID.matcher(pom).results().findFirst().orElseThrow().group(1);
  }
}
