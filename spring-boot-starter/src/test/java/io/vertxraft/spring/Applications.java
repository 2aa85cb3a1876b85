package io.vertxraft.spring;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.GracefulStop;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Starts Spring applications with a bank, and closes them. */
final class Applications implements AutoCloseable {
  record Deposit(long amount) implements Write<Long> {}

  record Accounts(StateMap<String, Long> balances) {}

  @EnableAutoConfiguration
  static class Empty {}

  @Import(Empty.class)
  static class Bank {
    @Bean
    RaftModel<Accounts> model() {
      return RaftModel.transactional(Accounts.class)
          .write(
              "deposit",
              Deposit.class,
              (state, deposit, context) -> {
                if (deposit.amount() < 0) {
                  throw new CommandRefusedException("NEGATIVE", "the amount is negative");
                }
                return state.balances().merge("ada", deposit.amount(), Math::addExact);
              });
    }
  }

  private final List<ConfigurableApplicationContext> started = new ArrayList<>();

  /**
   * Starts an application with a temporary member and no web server, unless the arguments differ.
   */
  ConfigurableApplicationContext start(Class<?> source, String... arguments) {
    ConfigurableApplicationContext context =
        new SpringApplicationBuilder(source)
            .registerShutdownHook(false)
            .properties(
                "spring.main.banner-mode=off",
                "spring.main.web-application-type=none",
                "logging.level.root=off",
                "server.address=127.0.0.1",
                "server.port=0",
                "raft.temporary="
                    + List.of(arguments).stream()
                        .noneMatch(each -> each.startsWith("--raft.node-id")))
            .run(arguments);
    context.getBeanProvider(GracefulStop.class).ifAvailable(stop -> stop.setDelayMs(0));
    started.add(context);
    return context;
  }

  static HttpResponse<String> call(ApplicationContext context, String path) {
    String port = context.getEnvironment().getProperty("local.server.port");
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
    return HttpClient.newHttpClient()
        .sendAsync(request, HttpResponse.BodyHandlers.ofString())
        .join();
  }

  @Override
  public void close() {
    started.forEach(ConfigurableApplicationContext::close);
  }
}
