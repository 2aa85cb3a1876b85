package io.vertxraft.examples.embed;

import static io.vertxraft.examples.embed.InstalledLibrary.copy;
import static io.vertxraft.examples.embed.InstalledLibrary.found;
import static io.vertxraft.examples.embed.InstalledLibrary.root;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Builds the Spring Boot example and a project with the manual's Kotlin snippets, and runs their
 * tests. They are built separately, because Spring Boot selects its own versions of Netty, Jackson
 * and Micrometer.
 *
 * <p>A comment {@code paste PAGE: TEXT} in a project stands for the page's code block that begins
 * with that text.
 */
@Tag("long")
@Tag("extended")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links")
class FrameworksGuideTest {
  private static final Pattern PASTE =
      Pattern.compile("(?m)(?://|<!--) paste (\\S+): (.*?)(?: -->)?$");

  @TempDir private static Path installation;
  private static InstalledLibrary library;

  @TempDir private Path project;

  @BeforeAll
  static void install() throws Exception {
    library = new InstalledLibrary(installation);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.5.16", "4.2.0"})
  void theSpringExampleRunsOnBoot(String version) throws Exception {
    Path pom = copy(root().resolve("examples/spring-bank"), project).resolve("pom.xml");
    Files.writeString(
        pom, Files.readString(pom).replaceFirst("<version>.*<", "<version>" + version + "<"));
    // Boot has moved the slice for controllers, which the example does not use itself.
    boolean isBoot3 = version.startsWith("3.");
    String slice = isBoot3 ? "test.autoconfigure.web.servlet" : "webmvc.test.autoconfigure";
    Files.writeString(
        project.resolve("src/test/java/bank/SliceTest.java"),
        Files.readString(Path.of("src/test/projects/spring/SliceTest.java"))
            .replace("test.autoconfigure.web.servlet", slice)
            .replace("server.error", isBoot3 ? "server.error" : "spring.web.error"));
    if (!isBoot3) {
      Files.writeString(
          pom, Files.readString(pom).replace("-starter-test", "-starter-webmvc-test"));
    }
    pasteAndTest();
    library.maven(project, "-q", "compile", "spring-boot:process-aot");
  }

  @Test
  void theKotlinModelRunsWithoutAJacksonModule() throws Exception {
    copy(Path.of("src/test/projects/kotlin"), project);
    pasteAndTest();
  }

  private void pasteAndTest() throws Exception {
    try (Stream<Path> files = Files.walk(project)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        paste(file);
      }
    }
    library.maven(project, "-q", "-DfailIfNoTests", "test");
    assertThat(project.resolve("target/surefire-reports")).isNotEmptyDirectory();
  }

  private static void paste(Path file) throws IOException {
    Matcher marker = PASTE.matcher(Files.readString(file));
    StringBuilder text = new StringBuilder();
    while (marker.find()) {
      String page = Files.readString(root().resolve("docs/guide").resolve(marker.group(1)));
      String block = found("(?s)```\\w+\n(" + Pattern.quote(marker.group(2)) + ".*?)```", page);
      marker.appendReplacement(text, Matcher.quoteReplacement(block));
    }
    Files.writeString(file, marker.appendTail(text));
  }
}
