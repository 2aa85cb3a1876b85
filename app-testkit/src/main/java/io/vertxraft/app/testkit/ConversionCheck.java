package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.impl.Outcomes;
import io.vertxraft.app.testkit.impl.RecordedCall;
import io.vertxraft.impl.state.ObservedState.Container;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/**
 * Converts a recorded release to a model, and checks that the result continues its history.
 *
 * @param agree whether a replayed call has the results of a recorded one
 * @param problems receives the name and the text of each problem
 * @param <S> the type of the converted state
 */
record ConversionCheck<S>(
    ModelRelease release,
    Model<S> model,
    BiPredicate<RecordedCall, RecordedCall> agree,
    BiConsumer<String, String> problems) {

  void run() {
    try {
      ModelStateMachine<S> converted = convert(loaded());
      String unstable = converted.differenceFrom(convert(loaded()));
      if (unstable != null) {
        problems.accept(
            "conversion",
            format("two runs of the conversion differ in %s: make it deterministic", unstable));
      }
      requireFilled(converted, replayConvertingAt(0));
      replayConvertingAt(release.log.size() / 2);
    } catch (AssertionError e) {
      problems.accept("conversion", "the conversion fails: " + e.getMessage());
    }
  }

  private ModelStateMachine<S> loaded() {
    ModelStateMachine<S> machine = new ModelStateMachine<>(model, Worker.INLINE);
    Outcomes.require(
        machine.loadSnapshot(release.snapshot.reader()), "the snapshot cannot be loaded");
    return machine;
  }

  /** Delivers the wake-up of the switch. */
  private ModelStateMachine<S> convert(ModelStateMachine<S> machine) {
    RecordedCall wakeUp =
        new RecordedCall(
            release.log.size() + 1L,
            0,
            0,
            0,
            model.version(),
            formatVersion(),
            null,
            null,
            List.of());
    wakeUp.applyTo(model, machine);
    return machine;
  }

  /** Only rows need the newest format version, in which a conversion keeps containers. */
  private int formatVersion() {
    if (release.hasRows()) {
      return ModelCapability.FORMAT_VERSION;
    }
    return release.log.isEmpty() ? 0 : release.log.get(0).formatVersion();
  }

  /** Lets the earlier model replay some calls, and the new one the rest. */
  private ModelStateMachine<S> replayConvertingAt(int position) {
    ModelStateMachine<S> machine = new ModelStateMachine<>(model, Worker.INLINE);
    release.log.subList(0, position).forEach(call -> call.applyTo(model, machine));
    convert(machine);
    for (RecordedCall call : release.log.subList(position, release.log.size())) {
      if (!agree.test(call, call.applyTo(model, machine))) {
        problems.accept(
            call.subject() + " after the conversion",
            format(
                "%s has another reply or other events after the conversion: correct the conversion or the new handler, or accept this problem if you intend it",
                call.describe()));
      }
    }
    return machine;
  }

  /** Finds a container that the conversion has forgotten. */
  private void requireFilled(ModelStateMachine<S> converted, ModelStateMachine<S> replayed) {
    List<Container> expected = replayed.reports().containers();
    for (int i = 0; i < expected.size(); i++) {
      String name = expected.get(i).name();
      if (expected.get(i).rows() > 0 && converted.reports().containers().get(i).rows() == 0) {
        problems.accept(
            "conversion of " + name,
            format(
                "the conversion leaves %s empty, although the recorded calls fill it: convert it, or accept this problem if the earlier state lacks that data",
                name));
      }
    }
  }
}
