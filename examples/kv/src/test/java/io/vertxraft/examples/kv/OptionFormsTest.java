package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.ApplyOptions;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.SessionOptions;
import io.vertxraft.SessionTableOptions;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.grpc.GrpcClientChannelOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.metrics.RaftMetricsOptions;
import io.vertxraft.socket.SocketTransportOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Options as they come from YAML, the environment, properties, or the habits of other systems. JSON
 * stands here with single quotes.
 */
class OptionFormsTest {
  private static final Map<String, Function<JsonObject, JsonObject>> CLASSES =
      Map.ofEntries(
          Map.entry("raft", json -> new RaftOptions(json).validate().toJson()),
          Map.entry("snapshots", json -> new SnapshotOptions(json).toJson()),
          Map.entry("sessions", json -> new SessionTableOptions(json).toJson()),
          Map.entry("session", json -> new SessionOptions(json).validate().toJson()),
          Map.entry("stream", json -> new CommandStreamOptions(json).validate().toJson()),
          Map.entry("apply", json -> new ApplyOptions(json).toJson()),
          Map.entry("console", json -> new RaftConsoleOptions(json).toJson()),
          Map.entry("leveldb", json -> new LevelDbOptions(json).validate().toJson()),
          Map.entry("grpc", json -> new GrpcTransportOptions(json).validate().toJson()),
          Map.entry("socket", json -> new SocketTransportOptions(json).validate().toJson()),
          Map.entry("client", json -> new GrpcClientChannelOptions(json).validate().toJson()),
          Map.entry("metrics", json -> new RaftMetricsOptions(json).validate().toJson()));

  private static final Map<String, String> NEEDED =
      Map.of(
          "raft", "{'nodeId':'a','members':[{'nodeId':'a','host':'h','port':1}]}",
          "client", "{'members':[{'nodeId':'a','host':'h','port':1}]}",
          "leveldb", "{'directory':'d'}");

  private final List<String> warnings = new ArrayList<>();

  private final Handler listener =
      new Handler() {
        @Override
        public void publish(LogRecord line) {
          if (line.getLevel().intValue() >= Level.WARNING.intValue()) {
            warnings.add(new SimpleFormatter().formatMessage(line));
          }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };

  @BeforeEach
  void listen() {
    Logger.getLogger("").addHandler(listener);
  }

  @AfterEach
  void listenNoMore() {
    Logger.getLogger("").removeHandler(listener);
  }

  private static JsonObject json(String text) {
    return new JsonObject(text.replace('\'', '"'));
  }

  private static JsonObject read(String type, String typed) {
    return CLASSES.get(type).apply(json(NEEDED.getOrDefault(type, "{}")).mergeIn(json(typed)));
  }

  private static void assertHas(Object is, Object wanted) {
    if (wanted instanceof JsonObject object) {
      object.forEach(
          entry -> assertHas(((JsonObject) is).getValue(entry.getKey()), entry.getValue()));
    } else if (wanted instanceof JsonArray array) {
      assertThat(((JsonArray) is).size()).isEqualTo(array.size());
      for (int i = 0; i < array.size(); i++) {
        assertHas(((JsonArray) is).getValue(i), array.getValue(i));
      }
    } else if (wanted instanceof Number number) {
      assertThat(((Number) is).doubleValue()).isEqualTo(number.doubleValue());
    } else {
      assertThat(is).isEqualTo(wanted);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          raft      | {'readTimeoutMs':'7500'}                 | {'readTimeoutMs':7500}
          raft      | {'READ_TIMEOUT_MS':'7.5s'}               | {'readTimeoutMs':7500}
          raft      | {'log-cache-bytes-max':'48 MB'}          | {'logCacheBytesMax':50331648}
          raft      | {'forward_to_leader':'off'}              | {'forwardToLeader':false}
          raft      | {'stateMachineThreading':'Worker'}       | {'stateMachineThreading':'WORKER'}
          raft      | {'snapshots.log-bytes':'2G'}             | {'snapshots':{'logBytes':2147483648}}
          raft      | {'snapshots':'{\\'kept\\':5}'}           | {'snapshots':{'kept':5}}
          raft      | {'sessions':{'count-max':'20'}}          | {'sessions':{'countMax':20}}
          raft      | {'applyTimeoutMs':null,'nodeId':'a\\n'}  | {'applyTimeoutMs':10000,'nodeId':'a'}
          raft      | {'members':'a=h:1; b=[::1]:2'}           | {'members':[{'nodeId':'a'},{'host':'::1','port':2}]}
          raft      | {'members':['a=h:1,b=h:2',{'node-id':'c','host':' i ','port':'3'}]} | {'members':[{},{},{'nodeId':'c','host':'i','port':3}]}
          raft      | {'members':{'1':'b=h:2','0':'a=h:1'}}    | {'members':[{'nodeId':'a'},{'nodeId':'b'}]}
          raft      | {'members':{'a':'h:1','b':'h:2'}}        | {'members':[{'nodeId':'a'},{'nodeId':'b'}]}
          snapshots | {'interval-ms':'P1D'}                    | {'intervalMs':86400000}
          sessions  | {'replyBytesMax':'1m'}                   | {'replyBytesMax':1048576}
          session   | {'kept_ms':'5 minutes'}                  | {'keptMs':300000}
          stream    | {'ordered':'yes'}                        | {'ordered':true}
          apply     | {'timeoutMs':'1s'}                       | {'timeoutMs':1000}
          console   | {'allowedHosts':'x.example, y.example'}  | {'allowedHosts':['x.example','y.example']}
          console   | {'logHealth':0}                          | {'logHealth':false}
          leveldb   | {'write-buffer-bytes':'4MiB'}            | {'writeBufferBytes':4194304}
          grpc      | {'bindHost':'0.0.0.0\\r','bindPort':'7'} | {'bindHost':'0.0.0.0','bindPort':7}
          grpc      | {'clientLimits.streamsMax':'9'}          | {'clientLimits':{'streamsMax':9}}
          socket    | {'peer-idle-timeout-ms':'20s'}           | {'peerIdleTimeoutMs':20000}
          client    | {'groupId':12,'members':'a=h:1'}         | {'groupId':'12','members':[{'port':1}]}
          metrics   | {'sampleIntervalMs':'2s'}                | {'sampleIntervalMs':2000}
          grpc      | {'pemKeyCertOptions':{'keyPath':'k','certPath':'c'},'pem-trust-options':{'certPath':'ca'}} | {'keyCertOptions':{'type':'pem'},'trustOptions':{'certPaths':['ca']}}
          socket    | {'ssl':'true','keyStoreOptions':{'path':'k','password':'p'},'trustStoreOptions':{'path':'t','password':'p'}} | {'keyCertOptions':{'type':'jks'},'trustOptions':{'path':'t'}}
          client    | {'keyCertOptions':{'type':'PEM','key-path':'k','certPath':'c'},'trustOptions':{'type':'Pem','certPaths':'ca'}} | {'keyCertOptions':{'keyPaths':['k']},'trustOptions':{'certPaths':['ca']}}
          """)
  void isReadAsItWasMeant(String type, String typed, String wanted) {
    assertHas(read(type, typed), json(wanted));
    assertThat(warnings).isEmpty();
  }

  @Test
  void keysBesideASwitchThatIsOffStayInUseWithAWarning() {
    String keys = "'keyCertOptions':{'type':'pem'},'trustOptions':{'type':'pem','certPaths':['x']}";

    assertThat(read("grpc", "{'tls':false," + keys + "}").fieldNames()).contains("trustOptions");
    assertThat(warnings).singleElement().asString().contains("tls is off");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          raft      | {'nodeId':2.1}                     | nodeId 2.1 quotes
          raft      | {'members':['a=h:1','b']}          | 'b' id=host:port
          raft      | {'members':[{'nodeId':'a','host':'https://h','port':1}]} | https://h
          raft      | {'members':'a=h:1,a=h:2'}          | 'a' twice
          raft      | {'stateMachineThreading':'thread'} | stateMachineThreading thread WORKER
          raft      | {'electionTimeoutMs':100}          | electionTimeoutMs heartbeatIntervalMs
          raft      | {'commandBytesMax':6442450944}     | commandBytesMax 6442450944
          raft      | {'heartbeat-interval-ms':'1m'}     | heartbeatIntervalMs 60000
          session   | {'keptMs':'long'}                  | keptMs long
          console   | {'logHealth':'perhaps'}            | logHealth perhaps
          leveldb   | {'cacheBytes':4831838208}          | cacheBytes large
          grpc      | {'maxQueueMessages':5}             | maxQueueMessages queueMessagesMax
          leveldb   | {'cacheBytes':'much'}              | cacheBytes much 16M
          grpc      | {'serveClients':'perhaps'}         | serveClients perhaps true
          grpc      | {'bindHost':'127.0.0.1:80'}        | bindHost 127.0.0.1:80 bindPort
          grpc      | {'ssl':'yes'}                      | ssl keyCertOptions trustOptions
          socket    | {'tls':{'cert':'c'}}               | tls keyCertOptions
          socket    | {'messageBytesMax':'100M'}         | messageBytesMax bulkQueueBytesMax
          client    | {'trustOptions':{'type':'pem'},'keyCertOptions':{'type':'pem'}} | trustOptions certPaths
          """)
  void isRefusedByName(String type, String typed, String words) {
    assertThatThrownBy(() -> read(type, typed))
        .isInstanceOf(IllegalArgumentException.class)
        .message()
        .contains(words.split(" "));
  }
}
