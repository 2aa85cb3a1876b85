package io.vertxraft.server.impl;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** The server uses a node through its public API. */
@AnalyzeClasses(
    packages = "io.vertxraft.server",
    importOptions = {ImportOption.DoNotIncludeTests.class, ImportOption.DoNotIncludeJars.class})
class ArchitectureTest {
  @ArchTest
  static final ArchRule packages_form_no_cycle =
      slices().matching("io.vertxraft.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule no_class_uses_the_runtime =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.vertxraft.runtime..", "io.vertxraft.consensus..");

  @ArchTest
  static final ArchRule only_one_adapter_uses_vertx_internals =
      noClasses()
          .that()
          .doNotHaveSimpleName("IdleConnections")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.vertx..internal..", "io.vertx..impl..");
}
