package io.vertxraft.checks;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.ACCESS_STANDARD_STREAMS;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertxraft.cli.RaftCtl;
import io.vertxraft.console.AccessControl;
import io.vertxraft.console.DiagnosticBundle;
import io.vertxraft.console.Explain;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.RaftConsoleBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Dependency rules that several modules share, and those of the modules around the core.
 *
 * <p>Vert.x does not keep its own {@code internal} and {@code impl} packages compatible, so only
 * the listed adapters may use them. {@code Acceptor} also reads private fields, and {@code
 * WireProtocol} and {@code UpgradedSockets} declare {@code ContextInternal} parameters. This test
 * does not cover the examples, of which the published {@code KvState} uses {@code BufferInternal}.
 */
class ModuleArchitectureTest {
  /** The classes of each module that may use the internals of Vert.x, as patterns of names. */
  private static final Map<String, String> VERTX_ADAPTERS =
      Map.of(
          "core", "io\\.vertxraft\\.impl\\.(context|logging)\\.[^.]+",
          // The second group only passes on the context type that WireProtocol declares.
          "transport",
              ".*\\.((Acceptor|EventLoops|RawSockets|NameLookup|PeerTransport)(\\$.*)?"
                  + "|(Wire|Grpc|Socket)Protocol|UpgradedSockets)",
          "coordination", ".*\\.impl\\.host\\.Callers(\\$.*)?");

  static List<String> modules() {
    return ProductClasses.MODULES;
  }

  @ParameterizedTest
  @MethodSource("modules")
  void only_the_adapters_use_vertx_internals(String module) {
    noClasses()
        .that()
        .haveNameNotMatching(VERTX_ADAPTERS.getOrDefault(module, ""))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.vertx..internal..", "io.vertx..impl..")
        .check(ProductClasses.of(module));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "app",
        "app-testkit",
        "cli",
        "cluster-manager",
        "coordinator",
        "metrics",
        "server"
      })
  void the_upper_modules_do_not_use_the_runtime(String module) {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.vertxraft.runtime..", "io.vertxraft.consensus..", "io.vertxraft.impl.client..")
        .check(ProductClasses.of(module));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"app", "app-testkit", "cluster-manager", "coordination", "core", "metrics"})
  void nothing_prints_to_the_standard_streams(String module) {
    noClasses().should(ACCESS_STANDARD_STREAMS).check(ProductClasses.of(module));
  }

  @ParameterizedTest
  @CsvSource({
    "app, io.vertxraft.app.impl.(*)",
    "cli, io.vertxraft.(**)",
    "cluster-manager, io.vertxraft.(**)",
    "coordination, io.vertxraft.coordination.impl.(*)",
    "metrics, io.vertxraft.(**)",
    "server, io.vertxraft.(**)",
    "storage, io.vertxraft.(**)"
  })
  void packages_form_no_cycle(String module, String packages) {
    slices().matching(packages).should().beFreeOfCycles().check(ProductClasses.of(module));
  }

  @Test
  void the_packages_of_the_testkit_form_no_cycle_except_through_its_simulation() {
    slices()
        .matching("io.vertxraft.(**)")
        .should()
        .beFreeOfCycles()
        .ignoreDependency(resideInAPackage("..testkit.run"), resideInAPackage("..testkit.impl.."))
        .check(ProductClasses.of("testkit"));
  }

  @Test
  void the_packages_of_the_transport_form_no_cycle_except_through_its_supertypes() {
    slices()
        .matching("io.vertxraft.(**)")
        .should()
        .beFreeOfCycles()
        .ignoreDependency(resideInAPackage("..peer"), resideInAPackage("..peer.impl"))
        .check(ProductClasses.of("transport"));
  }

  @ParameterizedTest
  @CsvSource({
    "rows, rows",
    "index, index|rows|types",
    "schema, schema|index|types",
    "evolution, evolution|schema|index|rows|types",
    "state, state|evolution|schema|index|rows|types"
  })
  void each_layer_of_the_row_state_calls_only_those_below_it(String layer, String allowed) {
    noClasses()
        .that()
        .resideInAPackage("io.vertxraft.app.impl." + layer + "..")
        .should()
        .dependOnClassesThat()
        .haveNameMatching("io\\.vertxraft\\.app\\.impl\\.(?!(" + allowed + ")\\.).*")
        .check(ProductClasses.of("app"));
  }

  @Test
  void the_packages_of_the_console_form_no_cycle_except_through_its_factories() {
    Class<?>[] factories = {
      AccessControl.class,
      RaftConsole.class,
      RaftConsoleBuilder.class,
      DiagnosticBundle.class,
      Explain.class
    };
    slices()
        .matching("io.vertxraft.(**)")
        .should()
        .beFreeOfCycles()
        .ignoreDependency(belongToAnyOf(factories), alwaysTrue())
        .check(ProductClasses.of("web-console"));
  }

  @Test
  void only_the_rx_package_of_the_application_api_needs_rxjava() {
    noClasses()
        .that()
        .resideOutsideOfPackage("..app.rx")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.reactivex..", "io.vertx.rxjava3..")
        .check(ProductClasses.of("app"));
  }

  @Test
  void the_assembly_of_a_member_needs_no_optional_dependency() {
    noClasses()
        .that()
        .resideInAPackage("..server.impl.member")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "..impl.http",
            "..impl.cli",
            "io.vertxraft.console..",
            "io.vertxraft.metrics..",
            "io.micrometer..",
            "io.vertx.ext..",
            "picocli..")
        .check(ProductClasses.of("server"));
  }

  @Test
  void only_the_main_class_of_raftctl_is_api() {
    classes()
        .that()
        .resideOutsideOfPackage("..impl..")
        .and()
        .areTopLevelClasses()
        .and()
        .arePublic()
        .should()
        .be(RaftCtl.class)
        .check(ProductClasses.of("cli"));
  }

  @Test
  void the_storage_and_certificate_commands_work_offline() {
    noClasses()
        .that()
        .resideInAnyPackage("..cli.impl.storage..", "..cli.impl.certs..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("..cli.impl.http..", "..cli.impl.cluster..")
        .check(ProductClasses.of("cli"));
  }

  @Test
  void only_the_main_class_of_the_coordinator_is_api() {
    classes()
        .that()
        .arePublic()
        .should()
        .haveSimpleName("CoordinatorMain")
        .check(ProductClasses.of("coordinator"));
  }

  @Test
  void simulated_coordination_code_has_no_clock_thread_or_randomness_of_its_own() {
    noClasses()
        .that()
        .resideInAnyPackage("..impl.codec", "..impl.state", "..impl.client")
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(Vertx.class, Context.class, Thread.class, Random.class, UUID.class)
        .orShould()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(Instant.class, "now")
        .check(ProductClasses.of("coordination"));
  }

  @Test
  void the_coordination_client_does_not_depend_on_the_state() {
    noClasses()
        .that()
        .resideInAnyPackage("..impl.client", "..impl.api")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("..impl.state")
        .check(ProductClasses.of("coordination"));
  }

  @Test
  void the_checkers_share_no_code_with_the_implementation() {
    noClasses()
        .that()
        .resideInAnyPackage("..testkit.impl.spec..", "..testkit.linearizability..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.vertxraft.consensus..", "io.vertxraft.protocol..", "io.vertxraft.runtime..")
        .check(ProductClasses.of("testkit"));
  }
}
