package io.vertxraft.tools.endurance.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class LinksTest {
  private static final int SILENCE_MS = 100;
  private static final int ARRIVAL_MS = 30_000;

  @Test
  void aCutHoldsBackOnlyItsDirectionUntilItHeals() throws IOException {
    for (Links.Direction direction : Links.Direction.values()) {
      int port = FreePorts.next();
      try (Links links = new Links();
          ServerSocket server =
              new ServerSocket(port, 0, InetAddress.getByName(Links.PRIVATE_HOST))) {
        links.open(port);
        try (Socket caller = new Socket(InetAddress.getByName(Links.PUBLIC_HOST), port);
            Socket callee = server.accept()) {
          // This process is cut off as the caller: the server's port is not among its own.
          links.cut(ProcessHandle.current().pid(), List.of(), direction);
          caller.getOutputStream().write(1);
          callee.getOutputStream().write(1);

          assertDelivery(callee, direction == Links.Direction.INCOMING);
          assertDelivery(caller, direction == Links.Direction.OUTGOING);

          links.heal();
          assertDelivery(callee, direction != Links.Direction.INCOMING);
          assertDelivery(caller, direction != Links.Direction.OUTGOING);
        }
      }
    }
  }

  private static void assertDelivery(Socket receiver, boolean arrives) throws IOException {
    receiver.setSoTimeout(arrives ? ARRIVAL_MS : SILENCE_MS);
    InputStream input = receiver.getInputStream();
    if (arrives) {
      assertThat(input.read()).isEqualTo(1);
    } else {
      assertThatThrownBy(input::read).isInstanceOf(SocketTimeoutException.class);
    }
  }
}
