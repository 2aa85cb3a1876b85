package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.testkit.TestCluster;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the code of the application API's pages, and runs the tests that they show. */
class ApplicationGuideTest {
  private static final String IMPORTS =
      """
      package guide;
      import static org.assertj.core.api.Assertions.*;
      import guide.Seats.*;
      import io.reactivex.rxjava3.core.*;
      import io.vertx.core.*;
      import io.vertx.core.buffer.Buffer;
      import io.vertx.core.json.JsonObject;
      import io.vertx.ext.web.Router;
      import io.vertxraft.*;
      import io.vertxraft.app.*;
      import io.vertxraft.app.rx.*;
      import io.vertxraft.app.testkit.*;
      import io.vertxraft.grpc.*;
      import io.vertxraft.leveldb.*;
      import java.time.*;
      import java.util.*;
      import org.junit.jupiter.api.Test;
      import org.junit.jupiter.api.extension.RegisterExtension;
      """;

  /** Takes 250 rows through the rename of {@code app-releases.md}. */
  private static final String RENAME_TEST =
      """
      class RenameTest {
        record Account(long points) {}
        record State(StateMap<String, Account> accounts) {}

        @Test
        void theRenameKeepsEveryValue() {
          var before = TestModel.of(RaftModel.transactional(State.class)
              .write("earn", Credit1.Earn.class, (s, w, ctx) ->
                  s.accounts().update(w.id(), old -> new Account(w.amount())).points()));
          for (int i = 0; i < 250; i++) {
            before.apply(new Credit1.Earn("a" + i, 7));
          }
          assertThatThrownBy(() -> before.upgradeTo(Credit3.MODEL)).hasMessageContaining("never had");

          var both = before.upgradeTo(Credit1.MODEL);
          assertThat(both.apply(new Credit1.Earn("a0", 1))).isEqualTo(8);
          assertThat(both.read(new Credit1.Backlog())).isEqualTo(249);
          both.apply(new Credit1.Backfill(null));
          assertThat(both.advance(Duration.ofSeconds(1)).read(new Credit1.Backlog())).isZero();

          assertThatThrownBy(() -> both.upgradeTo(Credit3.MODEL)).hasMessageContaining("without retiring");
          var last = both.upgradeTo(Credit2.MODEL).upgradeTo(Credit3.MODEL);
          assertThat(last.apply(new Credit1.Earn("a0", 1))).isEqualTo(9);
          assertThat(last.state().accounts().values().mapToLong(a -> a.credit()).sum()).isEqualTo(1752);
        }

        @Test
        void theReleaseCheckCallsEachStepSafe() {
          var first = TestModel.of(Credit1.MODEL);
          var second = TestModel.of(Credit2.MODEL);
          for (var each : List.of(first, second)) {
            for (int i = 0; i < 101; i++) {
              each.apply(new Credit1.Earn("a" + i, 7));
            }
            each.apply(new Credit1.Backfill(null));
          }
          first.read(new Credit1.Backlog());

          first.release().check(Credit2.MODEL).assertSafe();
          second.release().check(Credit3.MODEL).assertSafe();
          assertThatThrownBy(() -> first.release().check(Credit3.MODEL).assertSafe()).hasMessageContaining("reads");
        }
      }
      """;

  /** Runs the table of prefixes of {@code app-state.md}. */
  private static final String PREFIX_TEST =
      """
      class PrefixTest {
        record Post(long id, String tag, long second) implements Write<Void> {}

        @Test
        void eachCallSelectsWhatTheTableSays() {
          var blog = TestModel.of(Blog.MODEL.writeVoid("post", Post.class, (s, w, ctx) -> s.articles()
              .put(w.id(), new Blog.Article(1, "", Set.of(w.tag()), Instant.ofEpochSecond(w.second())))));
          List.of(new Post(4, "java", 1), new Post(2, "java", 2), new Post(3, "java", 2),
              new Post(1, "java", 3), new Post(5, "javascript", 2)).forEach(blog::apply);
          var byTag = blog.state().byTag();
          String tag = "java";
          Instant at = Instant.ofEpochSecond(2);

          assertThat(byTag.withPrefix(tag).keys()).containsExactly(4L, 2L, 3L, 1L);
          assertThat(byTag.withPrefix(tag).atLeastPrefix(tag, at).keys()).containsExactly(2L, 3L, 1L);
          assertThat(byTag.withPrefix(tag).belowPrefix(tag, at, 3L).reversed().keys()).containsExactly(2L, 4L);
          assertThat(byTag.withPrefix(tag, at).above(2L).keys()).containsExactly(3L);
          assertThatIllegalStateException().isThrownBy(() -> byTag.withPrefix(tag).above(2L));
        }
      }
      """;

  @TempDir private Path directory;

  private static List<String> blocks(String page, String language) throws IOException {
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
        .matcher(Files.readString(Path.of("../../docs/guide", page)))
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  @Test
  void theConfigurationsAreValid() throws IOException {
    JsonObject merged = new JsonObject();
    for (String block : blocks("application.md", "json")) {
      new RaftAppOptions(merged.mergeIn(new JsonObject(block))).validate();
    }
    assertThat(merged.fieldNames()).contains("members", "console");
  }

  @Test
  void theCodeCompilesAndItsTestsPass() throws Exception {
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path")));
    arguments.addAll(List.of("-d", directory.toString()));
    for (String page :
        List.of(
            "application",
            "app-events",
            "app-services",
            "app-state",
            "app-versions",
            "app-releases")) {
      for (String block : blocks(page + ".md", "java")) {
        arguments.add(source(block, arguments.size()));
      }
    }
    for (String block : blocks("multi-raft.md", "java")) {
      if (block.startsWith("AppGroups")) {
        arguments.add(source(block, arguments.size()));
      }
    }
    for (String block : blocks("testing.md", "java")) {
      if (block.startsWith("class Seats")) {
        // Fewer seeds, to keep the build short.
        arguments.add(source(block.replace("seeds(1, 50)", "seeds(1, 1)"), arguments.size()));
      }
    }
    arguments.add(source(RENAME_TEST, arguments.size()));
    arguments.add(source(PREFIX_TEST, arguments.size()));
    String[] line = arguments.toArray(String[]::new);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, line)).isZero();

    URL[] classes = {directory.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(classes, getClass().getClassLoader())) {
      for (String name :
          List.of(
              "SeatsTest",
              "SeatsClusterTest",
              "SeatsSimulationTest",
              "RollbackTest",
              "ExactProcedureTest",
              "PrefixTest",
              "RenameTest")) {
        run(loader.loadClass("guide." + name));
      }
    }
  }

  /** Writes a class as it is, and statements into a method. */
  private String source(String block, int number) throws IOException {
    boolean isType = block.startsWith("class ") || block.startsWith("record Seats");
    String name = isType ? block.split("[ (]", 3)[1] : "Part" + number;
    String code =
        isType
            ? block
            : "class "
                + name
                + " { Vertx vertx; JsonObject config; Router router; RaftApp<Seats> app;"
                + " void run() {\n"
                + block
                + "}}";
    return Files.writeString(directory.resolve(name + ".java"), IMPORTS + code).toString();
  }

  static void run(Class<?> type) throws Exception {
    Constructor<?> constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    for (Method method : type.getDeclaredMethods()) {
      if (method.isAnnotationPresent(Test.class)) {
        Object test = constructor.newInstance();
        List<TestCluster> clusters = new ArrayList<>();
        for (Field field : type.getDeclaredFields()) {
          field.setAccessible(true);
          if (field.get(test) instanceof TestCluster cluster) {
            clusters.add(cluster);
          }
        }
        try {
          clusters.forEach(cluster -> cluster.beforeEach(null));
          method.setAccessible(true);
          method.invoke(test);
        } finally {
          clusters.forEach(TestCluster::close);
        }
      }
    }
  }
}
