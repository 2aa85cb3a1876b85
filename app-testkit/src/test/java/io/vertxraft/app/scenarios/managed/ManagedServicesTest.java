package io.vertxraft.app.scenarios.managed;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.services.Service;
import io.vertxraft.app.testkit.AppSimulation;
import io.vertxraft.app.testkit.TestModel;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three applications give the same results with a managed state as on plain collections. */
@Tag("integration")
class ManagedServicesTest {
  private final Random random = new Random(7);

  static List<Service> services() {
    return Service.ALL;
  }

  @ParameterizedTest
  @MethodSource("services")
  void matchesItsReferenceThroughRefusalsTimersAndRestarts(Service service) {
    TestModel<?> reference = TestModel.of(service.reference());
    TestModel<?> managed = TestModel.of(service.managed());
    for (int round = 0; round < 3; round++) {
      compare(service, reference, managed);
      managed.restart();
    }
  }

  @ParameterizedTest
  @MethodSource("services")
  void continuesAfterAConversion(Service service) {
    TestModel<?> reference = TestModel.of(service.reference());
    TestModel<?> running = TestModel.of(service.reference());
    compare(service, reference, running);
    running.release().check(service.converting()).assertSafe();

    running = running.upgradeTo(service.converting()).version(0);
    compare(service, reference, running);
    running = running.upgradeTo(service.reference());
    compare(service, reference, running);
    running = running.upgradeTo(service.converting());
    compare(service, reference, running);
    compare(service, reference, running.upgradeTo(service.managed().version(1)));
  }

  @ParameterizedTest
  @MethodSource("services")
  void membersAgreeUnderFaults(Service service) {
    AppSimulation.of(service.converting())
        .writes(simulated -> service.write(bound -> (int) simulated.below(bound)))
        .seeds(1, 1)
        .seconds(5)
        .run();
  }

  private void compare(Service service, TestModel<?> reference, TestModel<?> other) {
    int applied = 0;
    for (int i = 0; i < 60; i++) {
      Write<?> write = service.write(random::nextInt);
      Object expected = outcome(reference, write);
      assertThat(outcome(other, write)).as("%s", write).isEqualTo(expected);
      applied += expected instanceof String ? 0 : 1;
      reference.advance(Duration.ofMinutes(1));
      other.advance(Duration.ofMinutes(1));
    }
    assertThat(applied).isGreaterThan(5);
    assertThat(other.takeEvents()).isEqualTo(reference.takeEvents());
    service.queries().forEach(each -> assertThat(other.read(each)).isEqualTo(reference.read(each)));
  }

  /** Returns the reply of a write, or the kind of its refusal. */
  static Object outcome(TestModel<?> model, Write<?> write) {
    try {
      return model.apply(write);
    } catch (CommandRefusedException refused) {
      return refused.kind();
    }
  }
}
