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

/**
 * Pastes the manual's Spring Boot and Kotlin snippets into the projects in {@code
 * src/test/projects}, and runs their tests. They are built separately, because Spring Boot selects
 * its own versions of Netty, Jackson and Micrometer.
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

  @Test
  void theSnippetsRunOnSpringBoot3() throws Exception {
    test("spring-boot", "boot3.xml");
  }

  @Test
  void theSnippetsRunOnSpringBoot4() throws Exception {
    test("spring-boot", "boot4.xml");
  }

  @Test
  void theKotlinModelRunsWithoutAJacksonModule() throws Exception {
    test("kotlin", "pom.xml");
  }

  private void test(String name, String pom) throws Exception {
    copy(Path.of("src/test/projects", name), project);
    try (Stream<Path> files = Files.walk(project)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        paste(file);
      }
    }
    library.maven(project, "-q", "-f", pom, "-DfailIfNoTests", "test");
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
