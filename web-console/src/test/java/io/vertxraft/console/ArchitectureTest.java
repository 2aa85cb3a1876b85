package io.vertxraft.console;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** What is offered as data stands below {@code impl}, and above it what makes a console. */
@AnalyzeClasses(
    packages = "io.vertxraft.console",
    importOptions = {ImportOption.DoNotIncludeTests.class, ImportOption.DoNotIncludeJars.class})
class ArchitectureTest {
  /** Offered, and makes something hidden. */
  private static final Class<?>[] DOORS = {
    AccessControl.class,
    RaftConsole.class,
    RaftConsoleBuilder.class,
    DiagnosticBundle.class,
    Explain.class
  };

  @ArchTest
  static final ArchRule no_class_uses_vertx_internals =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.vertx..internal..", "io.vertx..impl..");

  @ArchTest
  static final ArchRule packages_form_no_cycle_but_through_the_doors =
      slices()
          .matching("io.vertxraft.(**)")
          .should()
          .beFreeOfCycles()
          .ignoreDependency(belongToAnyOf(DOORS), alwaysTrue());
}
