package io.vertxraft.cluster;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.ACCESS_STANDARD_STREAMS;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(
    packages = "io.vertxraft.cluster",
    importOptions = {ImportOption.DoNotIncludeTests.class, ImportOption.DoNotIncludeJars.class})
class ArchitectureTest {
  @ArchTest
  static final ArchRule packages_form_no_cycle =
      slices().matching("io.vertxraft.(**)").should().beFreeOfCycles();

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

  @ArchTest
  static final ArchRule nothing_prints_to_the_standard_streams =
      noClasses().should(ACCESS_STANDARD_STREAMS);
}
