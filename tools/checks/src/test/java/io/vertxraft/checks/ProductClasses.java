package io.vertxraft.checks;

import static com.tngtech.archunit.base.DescribedPredicate.describe;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The compiled classes of the library modules, imported once for all architecture rules. */
final class ProductClasses {
  /** The directories of the library modules. */
  static final List<String> MODULES =
      List.of(
          "app",
          "app-testkit",
          "cli",
          "cluster-manager",
          "consensus",
          "coordination",
          "coordinator",
          "core",
          "metrics",
          "server",
          "spring-boot-starter",
          "storage",
          "testkit",
          "transport",
          "web-console");

  /** Leaves out the RxJava 3 API that the build generates for the core. */
  private static final ImportOption HAND_WRITTEN =
      location -> !location.contains("/io/vertxraft/rxjava3/");

  private static final JavaClasses ALL =
      new ClassFileImporter()
          .withImportOption(HAND_WRITTEN)
          .importPaths(MODULES.stream().map(ProductClasses::directoryOf).toList());

  private ProductClasses() {}

  /** Returns the classes of some of the {@link #MODULES}. */
  static JavaClasses of(String... modules) {
    List<Path> directories = Stream.of(modules).map(ProductClasses::directoryOf).toList();
    return ALL.that(
        describe(
            "belong to " + String.join(" or ", modules),
            type -> directories.stream().anyMatch(fileOf(type)::startsWith)));
  }

  private static Path directoryOf(String module) {
    return SourceTree.ofRepository().root().resolve(module).resolve("target/classes");
  }

  private static Path fileOf(JavaClass type) {
    return Path.of(type.getSource().orElseThrow().getUri());
  }
}
