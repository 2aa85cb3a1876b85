package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.server.impl.cli.ServerArguments;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** What people have written for an earlier release means the same today. */
class EarlierReleaseTest {
  static List<Arguments> classesOfOptions() throws Exception {
    List<Arguments> all = new ArrayList<>();
    for (EarlierRelease release : EarlierRelease.values()) {
      release.options().fieldNames().forEach(name -> all.add(Arguments.of(release, name)));
    }
    return all;
  }

  @ParameterizedTest
  @MethodSource("classesOfOptions")
  void json_of_an_earlier_release_gives_the_same_options(EarlierRelease release, String className)
      throws Exception {
    JsonObject written = release.options().getJsonObject(className);
    Class<?> type = Class.forName(className);
    Object read = type.getConstructor(JsonObject.class).newInstance(written);
    JsonObject now = (JsonObject) type.getMethod("toJson").invoke(read);
    assertContains(new JsonObject(now.encode()), written, className);
  }

  /** There may be more. */
  private static void assertContains(JsonObject now, JsonObject written, String where) {
    for (String name : written.fieldNames()) {
      String place = where + "." + name;
      if (written.getValue(name) instanceof JsonObject inner) {
        assertContains(now.getJsonObject(name), inner, place);
      } else {
        assertThat(now.getValue(name)).as(place).isEqualTo(written.getValue(name));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void every_flag_of_an_earlier_release_is_there(EarlierRelease release) throws Exception {
    CommandLine today = new CommandLine(ServerArguments.spec(new KvProgram()));
    assertThat(release.flags("raft-kv"))
        .isNotEmpty()
        .allMatch(flag -> today.getCommandSpec().findOption(flag) != null);
  }
}
