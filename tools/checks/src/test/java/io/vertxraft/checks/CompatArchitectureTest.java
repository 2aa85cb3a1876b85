package io.vertxraft.checks;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import io.vertxraft.impl.release.Since;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keeps the differences between releases in the {@code compat} packages. */
class CompatArchitectureTest {
  /** The testkits imitate and examine everything, and are left out. */
  private static final List<String> MODULES =
      ProductClasses.MODULES.stream().filter(module -> !module.endsWith("testkit")).toList();

  private static final JavaClasses CLASSES = ProductClasses.of(MODULES.toArray(String[]::new));

  private static final String NUMBERED = "([fF]ormat(Version)?|protocolLevel)(\\(\\))?";

  /** The name of a release, or a format version beside a number. Below 0 is a check of range. */
  private static final Pattern VERSION =
      Pattern.compile(
          String.join(
              "|",
              "(?<![\\d.=])0\\.(0\\.[1-9]|[1-9]\\.\\d)\\d*(?!\\.?\\d)",
              NUMBERED + "\\s*((==|!=|>=?|<=|,)\\s*\\d|<\\s*[1-9])",
              "\\b\\d+\\s*(==|!=|[<>]=?)\\s*[\\w.]*" + NUMBERED + "[ );]",
              "switch \\([\\w.]*" + NUMBERED + "\\)"));

  /** These carry the versions of any state machine or peer, and know only that 0 means none. */
  private static final Set<String> VERSION_MECHANISM =
      Set.of("FrameWriter", "SessionTable", "VersionGate");

  private static final Pattern MESSAGE =
      Pattern.compile(
          ".*\\.(getMessage|getLocalizedMessage|message|getText|getTrouble|why|RaftEvent\\.getCause)\\(\\)");

  private static final Set<String> SEARCHES =
      Set.of("contains", "startsWith", "endsWith", "matches", "indexOf", "matcher");

  /** The classes that examine a message for another reason than a release, with that reason. */
  private static final Map<String, String> READERS_OF_MESSAGES =
      Map.of(
          "spring.RaftFailureAnalyzer",
          "the JVM names a missing class only in its text",
          "peer.TlsFiles",
          "Netty reports a failed bind only in words",
          "server.impl.StartTrouble",
          "the JDK reports a foreign address only in words",
          "server.impl.HeapWatch",
          "the JDK reports an exhausted heap only in words",
          "leveldb.impl.directory.SystemErrors",
          "the JDK reports an errno only in words",
          "impl.json.JsonMapping",
          "a message that is a path is part of the format of replies",
          "impl.quorum.MemberJudge",
          "it matches two texts of one status, whatever their wording");

  @Test
  void only_compat_names_a_release_or_a_format_version() {
    SourceTree tree = SourceTree.ofRepository();
    List<Path> sources =
        tree.files(
            name ->
                MODULES.stream().anyMatch(module -> name.startsWith(module + "/src/main/java/"))
                    && !name.contains("/compat/")
                    && VERSION_MECHANISM.stream().noneMatch(n -> name.endsWith("/" + n + ".java")));

    assertThat(sources).isNotEmpty();
    assertThat(
            sources.stream()
                .flatMap(
                    file ->
                        SourceTree.linesOf(file).stream()
                            .filter(VERSION.asPredicate())
                            .map(line -> tree.nameOf(file) + ": " + line.strip())))
        .as("name the difference as a capability in the module's compat package")
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "if (client.formatVersion() == 0) {  | true",
        "return formatVersion >= 2;          | true",
        "Math.min(at.formatVersion(), 1)     | true",
        "reply.protocolLevel() >= 3          | true",
        "if (2 <= formatVersion) {           | true",
        "switch (formatVersion) {            | true",
        "// Since 0.1.0, or 0.0.10           | true",
        "// Up to 0.0.5.                     | true",
        "if (formatVersion < 0) {            | false",
        "LINKS.isIn(formatVersion)           | false",
        "n1=10.0.0.1:7101 or 0.0.0.0         | false"
      })
  void a_version_is_recognized(String line, boolean isVersion) {
    assertThat(VERSION.matcher(line).find()).isEqualTo(isVersion);
  }

  @Test
  void only_compat_searches_the_text_of_a_message() {
    assertThat(
            CLASSES.stream()
                .filter(type -> !isCompat(type))
                .filter(type -> type.getCodeUnits().stream().anyMatch(this::searchesMessage))
                .map(type -> type.getName().substring("io.vertxraft.".length())))
        .as("use a code, or a type of exception")
        .containsExactlyInAnyOrderElementsOf(READERS_OF_MESSAGES.keySet());
  }

  /** Returns whether a method searches a text within a few lines after it has taken a message. */
  private boolean searchesMessage(JavaCodeUnit method) {
    Set<JavaMethodCall> calls = method.getMethodCallsFromSelf();
    return calls.stream()
        .filter(call -> MESSAGE.matcher(call.getTarget().getFullName()).matches())
        .anyMatch(message -> calls.stream().anyMatch(call -> isSearchAfter(message, call)));
  }

  private static boolean isSearchAfter(JavaMethodCall message, JavaMethodCall call) {
    int distance = call.getLineNumber() - message.getLineNumber();
    return call.getTargetOwner().getName().matches("java.*\\.(String|Pattern)")
        && SEARCHES.contains(call.getName())
        && distance >= 0
        && distance <= 8;
  }

  @Test
  void every_capability_names_its_first_release() {
    String manual =
        String.join(
            "\n",
            SourceTree.linesOf(SourceTree.ofRepository().root().resolve("docs/compatibility.md")));
    List<JavaClass> types =
        CLASSES.stream()
            .filter(type -> isCompat(type) && type.isTopLevelClass() && !type.isInterface())
            .toList();

    assertThat(types)
        .isNotEmpty()
        .allSatisfy(
            type -> {
              assertThat(releasesOf(type))
                  .as(type.getName())
                  .isNotEmpty()
                  .allMatch(name -> name.equals("0.1.0") || manual.contains("| " + name + " |"));
              assertThat(type.getFields())
                  .filteredOn(field -> type.tryGetEnumConstant(field.getName()).isPresent())
                  .allMatch(constant -> constant.isAnnotatedWith(Since.class));
            });
  }

  private static List<String> releasesOf(JavaClass type) {
    return Stream.concat(
            type.tryGetAnnotationOfType(Since.class).stream(),
            type.getMembers().stream()
                .flatMap(each -> each.tryGetAnnotationOfType(Since.class).stream()))
        .map(Since::value)
        .toList();
  }

  private static boolean isCompat(JavaClass type) {
    return type.getPackageName().endsWith(".compat");
  }
}
