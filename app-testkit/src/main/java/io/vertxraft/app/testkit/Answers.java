package io.vertxraft.app.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Replies;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the results of queries. Only one member answers a query, so its result may have the
 * order of a hash table, even of one that no load can control.
 */
final class Answers {
  /** The revision and a status byte precede the value. */
  private static final int VALUE_OFFSET = Long.BYTES + 1;

  private Answers() {}

  /** Returns a value that is equal for replies which differ only in the order of their parts. */
  static Object withoutOrder(Registered<?> query, Buffer reply) {
    try {
      Replies.decodeRevised(query, reply);
    } catch (CommandRefusedException refused) {
      return "refused: " + refused.kind();
    } catch (RuntimeException failed) {
      return failed.getClass();
    }
    Buffer value = reply.slice(VALUE_OFFSET, reply.length());
    try {
      return sorted(value.toJsonValue());
    } catch (DecodeException notJson) {
      return sorted(value.toString(ISO_8859_1));
    }
  }

  private static String sorted(Object json) {
    if (json instanceof JsonObject object) {
      return joined(object.stream().map(each -> each.getKey() + ":" + sorted(each.getValue())));
    }
    if (json instanceof JsonArray array) {
      return joined(array.stream().map(Answers::sorted));
    }
    if (json instanceof String text) {
      // A text may list the content of a table too.
      char[] characters = text.toCharArray();
      Arrays.sort(characters);
      return '"' + new String(characters) + '"';
    }
    return String.valueOf(json);
  }

  private static String joined(Stream<String> parts) {
    return parts.sorted().collect(Collectors.joining(",", "[", "]"));
  }
}
