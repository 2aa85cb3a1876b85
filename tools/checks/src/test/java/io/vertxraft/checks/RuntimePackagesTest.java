package io.vertxraft.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each package of the runtime calls only those that its {@code package-info} names. */
class RuntimePackagesTest {
  private static final String RUNTIME = "io.vertxraft.runtime";
  private static final String ROOT = "runtime";
  private static final Pattern RULE = Pattern.compile("<p>May call ([^.]*)\\.");
  private static final Pattern NAME = Pattern.compile("\\{@code[\\s*]+(\\w+)}");

  @Test
  void a_package_calls_only_what_its_documentation_allows() {
    Map<String, Set<String>> calls = new TreeMap<>();
    for (JavaClass type : ProductClasses.of("core", "consensus")) {
      String caller = packageOf(type);
      if (caller != null) {
        Set<String> called = calls.computeIfAbsent(caller, name -> new TreeSet<>());
        type.getDirectDependenciesFromSelf().stream()
            .map(Dependency::getTargetClass)
            .map(RuntimePackagesTest::packageOf)
            .filter(name -> name != null && !name.equals(caller))
            .forEach(called::add);
      }
    }

    assertThat(calls).containsKeys(ROOT, "command", "host");
    assertAll(
        calls.keySet().stream()
            .map(name -> () -> assertThat(calls.get(name)).as(name).isSubsetOf(allowed(name))));
  }

  /** Returns the package directly below the runtime that has a type, or null. */
  private static String packageOf(JavaClass type) {
    String name = type.getBaseComponentType().getPackageName();
    if (name.equals(RUNTIME)) {
      return ROOT;
    }
    return name.startsWith(RUNTIME + ".") ? name.split("\\.", -1)[3] : null;
  }

  private static Set<String> allowed(String name) throws IOException {
    Path runtime =
        SourceTree.ofRepository().root().resolve("core/src/main/java/io/vertxraft/runtime");
    Path file = (name.equals(ROOT) ? runtime : runtime.resolve(name)).resolve("package-info.java");
    Matcher rule = RULE.matcher(Files.readString(file));
    assertThat(rule.find()).as("%s has a paragraph that begins with 'May call'", file).isTrue();
    Set<String> names = new TreeSet<>();
    NAME.matcher(rule.group(1)).results().forEach(match -> names.add(match.group(1)));
    return names;
  }
}
