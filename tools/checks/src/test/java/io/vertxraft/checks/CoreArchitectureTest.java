package io.vertxraft.checks;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.vertx.core.Future;
import io.vertx.core.VertxException;
import io.vertxraft.CommandStream;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftService;
import io.vertxraft.TypedCommandStream;
import java.io.Serializable;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * The layers of the core: runtime, then consensus and spi, then protocol and the plain types of the
 * API. Only factories such as {@link RaftNode} and {@link CommandStream} depend upwards, on the
 * runtime.
 */
class CoreArchitectureTest {
  private static final JavaClasses CORE = ProductClasses.of("core", "consensus");

  private static final String API = "io.vertxraft";
  private static final String TEXT = "io.vertxraft.impl.text";
  private static final String WITNESS = "io.vertxraft.impl.witness";
  private static final String SPI = "io.vertxraft.spi..";
  private static final String PROTOCOL = "io.vertxraft.protocol..";
  private static final String CONSENSUS = "io.vertxraft.consensus..";

  /** The types of the API that create objects of the runtime. */
  private static final Class<?>[] FACTORIES = {
    RaftNode.class,
    RaftHost.class,
    RaftClient.class,
    io.vertxraft.RaftHostClient.class,
    RaftService.class,
    CommandStream.class,
    TypedCommandStream.class
  };

  private static final String CLIENT = "io.vertxraft.impl.client..";
  private static final String RUNTIME = "io.vertxraft.runtime..";

  @Test
  void protocol_needs_nothing_but_the_jdk() {
    classes()
        .that()
        .resideInAPackage(PROTOCOL)
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(PROTOCOL, TEXT, "java..")
        .check(CORE);
  }

  @Test
  void consensus_needs_only_the_protocol_and_plain_jdk_types() {
    classes()
        .that()
        .resideInAPackage(CONSENSUS)
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(CONSENSUS, PROTOCOL, TEXT, WITNESS, "java..")
        .check(CORE);
  }

  @Test
  void protocol_and_consensus_do_no_io_read_no_clock_and_start_no_thread() {
    noClasses()
        .that()
        .resideInAnyPackage(PROTOCOL, CONSENSUS)
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                    "java.io..",
                    "java.net..",
                    "java.nio.file..",
                    "java.nio.channels..",
                    "java.time..",
                    "java.util.concurrent..")
                .and(not(belongToAnyOf(Serializable.class, TimeUnit.class))))
        .check(CORE);
  }

  @Test
  void the_spi_uses_the_protocol_and_of_vertx_only_futures_and_plain_data() {
    classes()
        .that()
        .resideInAPackage(SPI)
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(
                    SPI, PROTOCOL, TEXT, "java..", "io.vertx.core.buffer", "io.vertx.core.json")
                .or(belongToAnyOf(Future.class, VertxException.class)))
        .check(CORE);
  }

  @Test
  void the_api_does_not_depend_on_the_consensus() {
    noClasses()
        .that()
        .resideInAPackage(API)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(CONSENSUS)
        .check(CORE);
  }

  @Test
  void only_the_factories_of_the_api_name_the_runtime() {
    noClasses()
        .that()
        .resideOutsideOfPackage(RUNTIME)
        .and()
        .doNotBelongToAnyOf(FACTORIES)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(RUNTIME)
        .check(CORE);
  }

  @Test
  void packages_form_no_cycle_but_for_those_factories() {
    slices()
        .assignedFrom(new PackageItself())
        .should()
        .beFreeOfCycles()
        .ignoreDependency(belongToAnyOf(FACTORIES), resideInAPackage(RUNTIME))
        .check(CORE);
  }

  @Test
  void public_signatures_show_no_implementation_type() {
    classes()
        .that()
        .arePublic()
        .and()
        .resideInAnyPackage(API, SPI)
        .should(Signatures.showNoneOf(resideInAnyPackage(RUNTIME, CONSENSUS, CLIENT)))
        .check(CORE);
  }

  @Test
  void the_spi_hands_threads_over_only_as_executors() {
    noClasses()
        .that()
        .resideInAPackage(SPI)
        .should()
        .dependOnClassesThat(
            resideInAPackage("java.util.concurrent..")
                .and(not(belongToAnyOf(Executor.class, TimeUnit.class))))
        .check(CORE);
  }

  /** Every package is a slice of its own, the API's root package too. */
  private static final class PackageItself implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      return SliceIdentifier.of(type.getPackageName());
    }

    @Override
    public String getDescription() {
      return "packages";
    }
  }
}
