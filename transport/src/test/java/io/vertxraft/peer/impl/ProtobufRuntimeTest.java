package io.vertxraft.peer.impl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.vertxraft.impl.text.Text;
import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.Test;

class ProtobufRuntimeTest {
  private static URL location(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }

  /** The tests of the other modules run the same classes on 4.x. */
  @Test
  void the_tests_of_this_module_run_on_the_version_that_grpc_java_uses() {
    assertThat(location(Message.class).getPath()).contains("protobuf-java-3.25.");
  }

  @Test
  void an_unusable_runtime_is_reported_with_the_supported_versions() throws Exception {
    URL[] path = {location(ProtobufRuntime.class), location(Text.class)};
    try (URLClassLoader loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
      Class<?> check = loader.loadClass(ProtobufRuntime.class.getName());
      assertThatThrownBy(() -> check.getMethod("require").invoke(null))
          .cause()
          .hasMessageContaining("protobuf-java 3.25.x, or 4.27.4");
    }
  }
}
