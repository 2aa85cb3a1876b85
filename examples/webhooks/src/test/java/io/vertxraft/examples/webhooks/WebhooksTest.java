package io.vertxraft.examples.webhooks;

import static io.vertxraft.examples.webhooks.Webhooks.RETENTION;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.app.Idempotent;
import io.vertxraft.app.Task;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.examples.webhooks.Webhooks.Accept;
import io.vertxraft.examples.webhooks.Webhooks.Deliver;
import io.vertxraft.examples.webhooks.Webhooks.Delivery;
import io.vertxraft.examples.webhooks.Webhooks.Find;
import io.vertxraft.examples.webhooks.Webhooks.Status;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The model, in virtual time. */
class WebhooksTest {
  private final TestModel<Webhooks> service = TestModel.of(Webhooks.MODEL);
  private final UUID id = service.apply(Idempotent.of("key", new Accept("shop", "{}")));

  private void receiverAnswers(int status) {
    service.runTasks(Deliver.class, task -> Sender.outcome(task, status));
  }

  private Delivery delivery() {
    return service.read(new Find(id));
  }

  @Test
  void aRepeatedRequestAddsNoTaskAlsoAfterARestart() {
    assertThat(service.restart().apply(Idempotent.of("key", new Accept("shop", "{}"))))
        .isEqualTo(id);

    assertThat(service.tasks(Deliver.class)).extracting(Task::id).containsExactly(id);
  }

  @Test
  void anEventIsRetriedWhileItsReceiverIsUnavailable() {
    for (int status : new int[] {503, 429, 408}) {
      receiverAnswers(status);
      assertThat(delivery().status()).isEqualTo(Status.PENDING);
      service.advance(Duration.ofMinutes(1));
    }
    receiverAnswers(204);

    assertThat(delivery())
        .isEqualTo(new Delivery(Status.DELIVERED, 204, 4, service.now().plus(RETENTION)));
    assertThat(service.tasks(Deliver.class)).isEmpty();
  }

  @Test
  void aReceiverThatIsDownHoldsUpOnlyItsOwnLaterEvents() {
    UUID later = service.apply(new Accept("shop", "{}"));
    UUID other = service.apply(new Accept("billing", "{}"));

    service.runTasks(Deliver.class, task -> Sender.outcome(task, task.id().equals(id) ? 503 : 204));

    assertThat(service.read(new Find(later)).status()).isEqualTo(Status.PENDING);
    assertThat(service.read(new Find(other)).status()).isEqualTo(Status.DELIVERED);
  }

  @Test
  void aRefusedEventIsNotRetried() {
    receiverAnswers(400);

    assertThat(delivery().status()).isEqualTo(Status.REFUSED);
    assertThat(service.tasks(Deliver.class)).isEmpty();
  }

  @Test
  void aDeliveryExpiresAWeekAfterItsOutcome() {
    service.advance(Duration.ofDays(1));
    receiverAnswers(200);

    service.advance(RETENTION.minusSeconds(1));
    assertThat(delivery()).isNotNull();
    service.advance(Duration.ofSeconds(2));
    assertThat(delivery()).isNull();
  }

  @Test
  void aFailedTaskOutlivesItsDeliveryForTheOperator() {
    service.runTasks(
        Deliver.class, new WorkerOptions().setAttemptsMax(1), task -> Sender.outcome(task, 500));
    service.advance(RETENTION.plusSeconds(1));

    assertThat(delivery()).isNull();
    assertThat(service.failedTasks(Deliver.class)).extracting(Task::id).containsExactly(id);
  }
}
