package io.vertxraft.spring;

import static io.vertxraft.spring.Applications.call;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.app.Index;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@Tag("integration")
class IndexWebTest {
  private final Applications applications = new Applications();

  record Users(
      StateMap<Long, String> names,
      @Index(of = "names", by = "value", unique = true) StateIndex<Long, String> byName) {}

  record Register(String name) implements Write<Void> {}

  @EnableAutoConfiguration
  static class Registry {
    @Bean
    RaftModel<Users> model() {
      return RaftModel.transactional(Users.class)
          .writeVoid(
              "register", Register.class, (s, w, ctx) -> s.names().put(ctx.revision(), w.name()));
    }
  }

  @RestController
  @Import(Registry.class)
  record Api(RaftApp<Users> app) {
    @GetMapping("/users")
    Future<Void> register() {
      return app.apply(new Register("ada"));
    }
  }

  @AfterEach
  void close() {
    applications.close();
  }

  @Test
  void aDuplicateIsAConflict() {
    ApplicationContext context =
        applications.start(Api.class, "--spring.main.web-application-type=servlet");
    assertThat(call(context, "/users").statusCode()).isEqualTo(200);

    HttpResponse<String> second = call(context, "/users");

    assertThat(second.statusCode()).isEqualTo(409);
    assertThat(second.body()).contains("DUPLICATE", "byName").doesNotContain("ada");
  }
}
