package io.vertxraft.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.CodedOutputStream;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.grpc.proto.AppendEntries;
import io.vertxraft.grpc.proto.Envelope;
import io.vertxraft.grpc.proto.IntroductionRequest;
import io.vertxraft.socket.SocketParsers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Oversized and deeply nested input is refused quickly in a JVM with a heap of 64 MiB. */
@Tag("long")
class SmallHeapTest {
  private static final int MIB = 1024 * 1024;
  private static final String DONE = "all refused";

  @Test
  void hostileInputIsRefused(@TempDir Path directory) throws Exception {
    Path output = directory.resolve("output");
    Process child =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty(
                    "surefire.test.class.path", System.getProperty("java.class.path")),
                Child.class.getName(),
                directory.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(child.waitFor(4, TimeUnit.MINUTES)).as("it ends").isTrue();
      assertThat(Files.readString(output)).contains(DONE);
    } finally {
      child.destroyForcibly();
    }
  }

  /** Runs in the child JVM. */
  static final class Child {
    private final Path directory;

    private Child(Path directory) {
      this.directory = directory;
    }

    public static void main(String[] arguments) throws IOException {
      Child child = new Child(Path.of(arguments[0]));
      child.protobuf();
      child.binary();
      child.text();
      System.out.println(DONE);
    }

    private void protobuf() throws IOException {
      for (Parser parser : new Parser[] {Parser.PEER_FRAME, Parser.CLIENT_MESSAGE}) {
        refuses(parser, "nested groups", repeat("{", 4 * MIB));
      }
      refuses(Parser.CLIENT_MESSAGE, "unknown fields", unknownFields());
      refuses(Parser.PEER_FRAME, "unknown fields", field(1, unknownFields()));
      refuses(Parser.PEER_FRAME, "empty envelopes", repeat("\n\0", 4 * MIB));
      refuses(
          Parser.PEER_FRAME,
          "tiny entries",
          tiny(Envelope.APPEND_ENTRIES_FIELD_NUMBER, AppendEntries.ENTRIES_FIELD_NUMBER));
      refuses(
          Parser.PEER_FRAME,
          "tiny ids",
          tiny(
              Envelope.INTRODUCTION_REQUEST_FIELD_NUMBER, IntroductionRequest.STRAYS_FIELD_NUMBER));
    }

    private void binary() {
      byte[] huge = Buffer.buffer(SocketParsers.greeting()).appendInt(100 * MIB).getBytes();
      assertThat(SocketParsers.connection(huge, 100 * 16)).as("a frame beyond the heap").isTrue();
      refuses(Parser.UPGRADE, "endless head", repeat("HTTP/1.1 101 ", MIB / 4));
      refuses(Parser.SESSION_TABLE, "reply length", Seeds.sessionTable(Integer.MAX_VALUE - 16));
      refuses(Parser.ENVELOPE, "declared length", Seeds.compressed(1_000 * MIB, new byte[2 * MIB]));
      byte[] members = new byte[43];
      members[0] = 1;
      members[41] = -1;
      refuses(Parser.MEMBERSHIP, "text length", members);
    }

    private void text() {
      refuses(Parser.CONFIG_FILE, "large file", repeat("#\n", 4 * MIB));
      refuses(Parser.CONFIG_FILE, "nested objects", repeat("{\"a\":", 100_000));
      refuses(Parser.CONFIG_FILE, "long key", repeat("k", 500_000));
      refuses(Parser.CONFIG_FILE, "endless continuation", repeat("data=,\\\n", 100_000));
      refuses(Parser.JSON_OPTIONS, "nested objects", repeat("{\"a\":", 100_000));
      // Within the limits, this once overflowed the stack of a regular expression.
      Parser.CONFIG_FILE.refuses(repeat("k", 30_000), directory);
    }

    private void refuses(Parser parser, String what, byte[] input) {
      System.out.println(parser + ": " + what);
      Duration before = cpuTime();
      assertThat(parser.refuses(input, directory)).isTrue();
      assertThat(cpuTime().minus(before)).as("CPU time").isLessThan(Duration.ofSeconds(15));
    }

    /** Unlike elapsed time, this does not grow with the load of the machine. */
    private static Duration cpuTime() {
      return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private static byte[] repeat(String text, int times) {
      return text.repeat(times).getBytes(StandardCharsets.ISO_8859_1);
    }

    private static byte[] unknownFields() throws IOException {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      CodedOutputStream out = CodedOutputStream.newInstance(bytes);
      for (int field = 100; field < 1_000_000; field++) {
        out.writeBool(field, true);
      }
      out.flush();
      return bytes.toByteArray();
    }

    /** Returns a frame whose message repeats a field of one byte. */
    private static byte[] tiny(int message, int repeated) throws IOException {
      String one = new String(field(repeated, new byte[] {'x'}), StandardCharsets.ISO_8859_1);
      return field(1, field(message, repeat(one, 2 * MIB)));
    }

    private static byte[] field(int number, byte[] content) throws IOException {
      byte[] bytes = new byte[CodedOutputStream.computeByteArraySize(number, content)];
      CodedOutputStream.newInstance(bytes).writeByteArray(number, content);
      return bytes;
    }
  }
}
