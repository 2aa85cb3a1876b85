package io.vertxraft.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.app.AppAccess;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.compatibility.EveryOptionTest.Source;
import io.vertxraft.compatibility.JsonMigration.Route;
import io.vertxraft.coordination.CoordinationAccess;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.host.VoterAccess;
import io.vertxraft.server.impl.RaftServer;
import io.vertxraft.server.impl.ServerMain;
import io.vertxraft.server.impl.config.OptionKeys;
import io.vertxraft.tools.harness.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts every kind of member with the same settings from every source. */
@Tag("long")
@Isolated("reads the log")
class EveryMemberTest {
  private static final String CERTS = "../../transport/src/test/resources/certificates/";
  private static final String PEM = "../../core/src/test/resources/pem/";
  private static final String KEY =
      "transport.pfxKeyCertOptions.path=@n1.p12 transport.pfxKeyCertOptions.password=changeit";
  private static final Map<String, String> MACROS =
      Map.of(
          "PEERS", KEY + " transport.trustOptions.certPath=@n1.pem",
          "STORE",
              KEY
                  + " transport.pfxTrustOptions.path=@n1.p12 transport.pfxTrustOptions.password=changeit",
          "HTTPS", "console.tlsCert=" + PEM + "sec1.crt console.tlsKey=" + PEM + "sec1.key");

  private enum Kind {
    APP("RAFT_"),
    GROUPS("RAFT_"),
    VOTER("VERTX_RAFT_"),
    KV("RAFT_KV_"),
    COORDINATOR("RAFT_COORDINATOR_");

    final String prefix;

    Kind(String prefix) {
      this.prefix = prefix;
    }
  }

  private final Vertx vertx = Vertx.vertx();
  private final Logger logger = Logger.getLogger("io.vertxraft");
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final StreamHandler warnings = new StreamHandler(output, new SimpleFormatter());
  @TempDir Path directory;

  @BeforeEach
  void recordWarnings() {
    warnings.setLevel(Level.WARNING);
    logger.addHandler(warnings);
  }

  @AfterEach
  void close() throws Exception {
    logger.removeHandler(warnings);
    await(vertx.close());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          PEERS HTTPS USERS console.clientCa=@app.pem; starts;
          STORE HTTPS USERS console.clientCa=@app.pem; starts;
          PEERS HTTPS USERS console.clientCa=@n1.pem;  refused; contain the same CA
          STORE HTTPS USERS console.clientCa=@n1.pem;  refused; contain the same CA
          USERS;                                       refused; let anyone bypass
          USERS transport.unprotected=true;            starts;  let anyone bypass
          console.host=192.0.2.250;                    refused; has no access control
          USERS PEERS console.host=192.0.2.250;        refused; has no TLS
          transport.bindHost=192.0.2.250;              refused; is not a loopback address
          transport.certs=absent;                      refused; is missing or unreadable
          USERS PEERS transport.tlsOptional=true;      starts;  accepts plain text
          HTTPS console.clientCa=@app.pem;             refused; set both or neither
          console.tlsCert=@n1.pem;                     refused; set both or neither
          console.proxyUserHeader=X-User;              refused; set both or neither
          console.trustedProxies=nginx;                refused; has 'nginx'
          console.url=javascript:x;                    refused; expected a URL
          console.idleTimeoutMs=5;                     refused; is 5
          console.credentials=;                        refused; turns a protection off
          console.tlsCert=;                            refused; turns a protection off
          transport.trustOptions.certPath=;            refused; turns a protection off
          console.trustedProxies= console.clientCa=;   starts;  therefore unused
          bootstrap= transport.tlsOptional=;           starts;  therefore unused
          """)
  void a_configuration_has_one_result(String settings, String result, String message)
      throws Exception {
    for (Kind kind : Kind.values()) {
      boolean isServer = kind == Kind.KV || kind == Kind.COORDINATOR;
      for (Source source : Source.values()) {
        // A server gets flags in place of JSON. An empty flag is a value, which its parser judges.
        if (source == Source.SYSTEM_PROPERTY
            ? kind != Kind.VOTER
            : isServer && source == Source.JSON && settings.endsWith("=")) {
          continue;
        }
        String where = kind + " " + source;
        String outcome = outcome(kind, source, values(settings));

        assertThat(outcome).as(where).startsWith(result);
        if (message == null) {
          assertThat(outcome).as(where).doesNotContain("SECURITY", "unused");
        } else {
          assertThat(outcome).as(where).contains(message);
        }
        if (!isServer) {
          assertThat(outcome).as(where).doesNotContain(OptionKeys.BY_FLAG.keySet());
        }
      }
    }
  }

  private Map<String, String> values(String settings) throws IOException {
    Map<String, String> values = new TreeMap<>();
    values.put("members", "n1=127.0.0.1:" + FreePorts.next());
    values.put("console.port", "" + FreePorts.next());
    values.put("data", Files.createTempDirectory(directory, "data").toString().replace('\\', '/'));
    for (String word :
        ("nodeId=n1 clusterId=c transport.serveClients=true " + settings).split(" ", -1)) {
      if (word.equals("USERS")) {
        values.put("console.credentials", file("users", "ann admin token:0123456789abcdef-ann"));
        continue;
      }
      for (String setting : MACROS.getOrDefault(word, word).split(" ", -1)) {
        String[] parts = setting.split("=", 2);
        values.put(parts[0], parts[1].replace("@", CERTS));
      }
    }
    return values;
  }

  private String outcome(Kind kind, Source source, Map<String, String> values) throws Exception {
    output.reset();
    String result = "starts";
    try {
      await(
          switch (kind) {
            case APP ->
                vertx
                    .deployVerticle(
                        new RaftApp<>(
                            Orders.MIGRATION.migrated(Route.OWN_SNAPSHOTS), app(source, values)))
                    .compose(vertx::undeploy);
            case GROUPS ->
                AppGroups.start(
                        vertx, Orders.MIGRATION.migrated(Route.OWN_SNAPSHOTS), app(source, values))
                    .compose(AppGroups::close);
            case VOTER -> VoterAccess.startAndStop(voter(source, values));
            case KV, COORDINATOR -> server(kind, source, values);
          });
    } catch (IllegalArgumentException | ExecutionException e) {
      result = "refused: " + e.getMessage();
    }
    warnings.flush();
    return result + "\n" + output.toString(UTF_8);
  }

  private RaftAppOptions app(Source source, Map<String, String> values) throws IOException {
    return source == Source.JSON
        ? new RaftAppOptions(EveryOptionTest.nested(values))
        : AppAccess.load(environment(Kind.APP, source, values));
  }

  private CoordinationOptions voter(Source source, Map<String, String> values) throws IOException {
    ClassLoader loader = getClass().getClassLoader();
    Map<String, String> properties = new TreeMap<>();
    values.forEach((path, value) -> properties.put("vertx.raft." + path, value));
    return switch (source) {
      case JSON -> new CoordinationOptions(EveryOptionTest.nested(values));
      case SYSTEM_PROPERTY -> CoordinationAccess.load(Map.of(), properties, loader);
      default -> CoordinationAccess.load(environment(Kind.VOTER, source, values), Map.of(), loader);
    };
  }

  private Future<?> server(Kind kind, Source source, Map<String, String> values)
      throws IOException {
    List<String> flags = new ArrayList<>(List.of("--stop-delay-ms=0"));
    OptionKeys.BY_FLAG.forEach(
        (flag, key) -> {
          if (source == Source.JSON && values.containsKey(key)) {
            flags.add(flag + "=" + values.remove(key));
          }
        });
    List<RaftServer> created = new ArrayList<>();
    ServerMain.run(
        Variables.SERVERS.get(kind == Kind.KV ? "raft-kv" : "raft-coordinator"),
        flags.toArray(String[]::new),
        environment(kind, source, values),
        new PrintStream(OutputStream.nullOutputStream(), true, UTF_8),
        new PrintStream(output, true, UTF_8),
        configured -> {
          created.add(RaftServer.create(configured.options(), configured.application()));
          return null;
        });
    return created.isEmpty()
        ? Future.failedFuture("invalid options")
        : created.get(0).start().compose(RaftServer::stop);
  }

  private Map<String, String> environment(Kind kind, Source source, Map<String, String> values)
      throws IOException {
    String variable = kind.prefix + (kind == Kind.VOTER ? "CLUSTER_CONFIG" : "CONFIG");
    return switch (source) {
      case JSON_FILE -> Map.of(variable, file("options", EveryOptionTest.nested(values).encode()));
      case PROPERTIES_FILE -> Map.of(variable, file("options", EveryOptionTest.properties(values)));
      default -> EveryOptionTest.variables(kind.prefix, values);
    };
  }

  private String file(String name, String content) throws IOException {
    return Files.writeString(directory.resolve(name), content).toString().replace('\\', '/');
  }

  private static void await(Future<?> step) throws Exception {
    step.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
  }
}
