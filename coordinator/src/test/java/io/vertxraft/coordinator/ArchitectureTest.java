package io.vertxraft.coordinator;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** The coordinator only connects the shared server to the coordination module. */
@AnalyzeClasses(
    packages = "io.vertxraft.coordinator",
    importOptions = {ImportOption.DoNotIncludeTests.class, ImportOption.DoNotIncludeJars.class})
class ArchitectureTest {
  @ArchTest
  static final ArchRule only_the_main_class_is_api =
      classes().that().arePublic().should().haveSimpleName("CoordinatorMain");

  @ArchTest
  static final ArchRule no_class_uses_the_runtime_or_vertx_internals =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.vertxraft.runtime..",
              "io.vertxraft.consensus..",
              "io.vertx..internal..",
              "io.vertx..impl..");
}
