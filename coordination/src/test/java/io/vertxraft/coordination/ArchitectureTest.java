package io.vertxraft.coordination;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.ACCESS_STANDARD_STREAMS;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertxraft.coordination.impl.host.Callers;
import java.time.Instant;
import java.util.Random;
import java.util.UUID;

/** The state machine and the client logic can run in the simulator; threads stay outside them. */
@AnalyzeClasses(
    packages = "io.vertxraft.coordination",
    importOptions = {ImportOption.DoNotIncludeTests.class, ImportOption.DoNotIncludeJars.class})
class ArchitectureTest {
  private static final String[] DETERMINISTIC = {"..impl.codec", "..impl.state", "..impl.client"};

  @ArchTest
  static final ArchRule internal_packages_form_no_cycle =
      slices().matching("io.vertxraft.coordination.impl.(*)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule deterministic_code_has_no_clock_thread_or_randomness_of_its_own =
      noClasses()
          .that()
          .resideInAnyPackage(DETERMINISTIC)
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(Vertx.class, Context.class, Thread.class, Random.class, UUID.class)
          .orShould()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(Instant.class, "now");

  @ArchTest
  static final ArchRule the_client_does_not_know_the_state =
      noClasses()
          .that()
          .resideInAnyPackage("..impl.client", "..impl.api")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("..impl.state");

  @ArchTest
  static final ArchRule only_one_class_uses_vertx_internals =
      noClasses()
          .that()
          .doNotBelongToAnyOf(Callers.class)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.vertx..internal..", "io.vertx..impl..");

  @ArchTest
  static final ArchRule nothing_prints_to_the_standard_streams =
      noClasses().should(ACCESS_STANDARD_STREAMS);
}
