package io.vertxraft.scenarios.vertx;

import static org.assertj.core.api.Assertions.fail;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.ApplyOptions;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.Consistency;
import io.vertxraft.MembershipChange;
import io.vertxraft.SessionOptions;
import io.vertxraft.TypedCommandStream;
import io.vertxraft.TypedCommands;
import io.vertxraft.spi.ClientRequest;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Calls any method of the public API with plausible arguments. */
final class ApiCalls {
  private ApiCalls() {}

  static Object invoke(Object target, Method method) throws ReflectiveOperationException {
    return method.invoke(
        target,
        Arrays.stream(method.getParameterTypes()).map(type -> argument(target, type)).toArray());
  }

  /** The name in the other API: {@code rxApply} is {@code apply}. */
  static String plain(Method method) {
    String name = method.getName();
    return name.startsWith("rx")
        ? name.substring(2, 3).toLowerCase(Locale.ROOT) + name.substring(3)
        : name;
  }

  private static Object argument(Object target, Class<?> type) {
    boolean typed = target instanceof TypedCommands || target instanceof TypedCommandStream;
    Object command = typed ? "late" : Buffer.buffer("late");
    if (type == Buffer.class || type == Object.class) {
      return command;
    } else if (type == List.class) {
      return List.of(command);
    } else if (type == String.class) {
      return "n1";
    } else if (type == long.class) {
      return 1L;
    } else if (type == boolean.class) {
      return false;
    } else if (type == JsonObject.class) {
      return new JsonObject();
    } else if (type == int.class) {
      return 1;
    } else if (type == Consistency.class) {
      return Consistency.LINEARIZABLE;
    } else if (type == Function.class) {
      return Function.identity();
    } else if (type == DeploymentOptions.class) {
      return new DeploymentOptions();
    } else if (type == Handler.class) {
      return (Handler<Object>) ignored -> {};
    } else if (type == ApplyOptions.class) {
      return new ApplyOptions();
    } else if (type == SessionOptions.class) {
      return new SessionOptions();
    } else if (type == CommandStreamOptions.class) {
      return new CommandStreamOptions();
    } else if (type == MembershipChange.class) {
      return new MembershipChange();
    } else if (type == ClientRequest.class) {
      return ClientRequest.read("linearizable", 0, Buffer.buffer());
    }
    return fail("which argument is a " + type + "?");
  }
}
