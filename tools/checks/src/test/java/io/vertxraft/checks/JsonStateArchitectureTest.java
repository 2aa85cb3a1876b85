package io.vertxraft.checks;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import org.junit.jupiter.api.Test;

/** The layers of the JSON state: values, graph, initializers, and the package that joins them. */
class JsonStateArchitectureTest {
  private static final JavaClasses APP = ProductClasses.of("app");

  private static final String JSON = "io.vertxraft.app.impl.json";
  private static final String VALUES = JSON + ".values";
  private static final String GRAPH = JSON + ".graph";
  private static final String INITIALIZERS = JSON + ".initializers";

  @Test
  void no_layer_uses_the_package_that_joins_them() {
    noClasses()
        .that()
        .resideInAnyPackage(VALUES, GRAPH, INITIALIZERS)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(JSON, "io.vertxraft.app", "io.vertxraft.app.impl.model..")
        .check(APP);
  }

  @Test
  void values_use_no_other_layer() {
    noClasses()
        .that()
        .resideInAPackage(VALUES)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(GRAPH, INITIALIZERS)
        .check(APP);
  }

  /** The format omits the marks that an initializer implies, so these three must ask for them. */
  @Test
  void the_graph_uses_initializers_only_to_write_and_read_a_field() {
    noClasses()
        .that()
        .resideInAPackage(GRAPH)
        .and()
        .haveNameNotMatching(".*\\.(Containers|GraphWriter|StateContainers)(\\$.*)?")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(INITIALIZERS)
        .check(APP);
  }

  @Test
  void the_search_for_references_is_reached_only_through_aliases() {
    noClasses()
        .that()
        .resideOutsideOfPackage(INITIALIZERS)
        .should()
        .dependOnClassesThat()
        .haveNameMatching(".*\\.initializers\\.(Route|ClosedViews)(\\$.*)?")
        .check(APP);
  }
}
