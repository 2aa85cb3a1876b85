package io.vertxraft.scenarios.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import io.reactivex.rxjava3.core.CompletableSource;
import io.reactivex.rxjava3.core.MaybeSource;
import io.reactivex.rxjava3.core.SingleSource;
import io.vertx.core.Future;
import io.vertxraft.CommandStream;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftCommands;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostClient;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftService;
import io.vertxraft.RaftSession;
import io.vertxraft.TypedCommands;
import io.vertxraft.rx.RxTypedCommands;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The RxJava API covers the whole API. */
class RxApiTest {
  private static final Map<Class<?>, Class<?>> PAIRS =
      Map.of(
          RaftCommands.class, io.vertxraft.rxjava3.RaftCommands.class,
          RaftNode.class, io.vertxraft.rxjava3.RaftNode.class,
          RaftClient.class, io.vertxraft.rxjava3.RaftClient.class,
          RaftSession.class, io.vertxraft.rxjava3.RaftSession.class,
          RaftService.class, io.vertxraft.rxjava3.RaftService.class,
          CommandStream.class, io.vertxraft.rxjava3.CommandStream.class,
          TypedCommands.class, RxTypedCommands.class);

  /** Typed commands have a class of their own, which takes what the first gives. */
  private static final Set<String> ELSEWHERE =
      Set.of("typed", "commands", "encode", "decode", "decodeFailure");

  @Test
  void whateverTheApiHasThereIsForRxJavaToo() {
    assertCounterparts(PAIRS);
  }

  @Test
  void hostsAndTheirClientsHaveAnRxJavaForm() throws ClassNotFoundException {
    for (Class<?> api : List.of(RaftHost.class, RaftHostClient.class)) {
      assertCounterparts(Map.of(api, Class.forName("io.vertxraft.rxjava3." + api.getSimpleName())));
    }
  }

  private static void assertCounterparts(Map<Class<?>, Class<?>> pairs) {
    List<String> missing = new ArrayList<>();
    pairs.forEach(
        (api, rx) -> {
          for (Method method : api.getMethods()) {
            if (method.getDeclaringClass().getName().startsWith("io.vertxraft")
                && !method.isBridge()
                && !ELSEWHERE.contains(method.getName())
                && !hasCounterpart(method, rx)) {
              missing.add(method.toString());
            }
          }
        });

    assertThat(missing).isEmpty();
  }

  private static boolean hasCounterpart(Method method, Class<?> rx) {
    boolean later = method.getReturnType() == Future.class;
    String name = method.getName();
    String wanted =
        later && !Modifier.isStatic(method.getModifiers())
            ? "rx" + Character.toUpperCase(name.charAt(0)) + name.substring(1)
            : name;
    return Arrays.stream(rx.getMethods())
        .filter(other -> other.getName().equals(wanted))
        .filter(other -> other.getParameterCount() == method.getParameterCount())
        .anyMatch(other -> !later || givesOneResult(other.getReturnType()));
  }

  private static boolean givesOneResult(Class<?> type) {
    return SingleSource.class.isAssignableFrom(type)
        || MaybeSource.class.isAssignableFrom(type)
        || CompletableSource.class.isAssignableFrom(type);
  }
}
