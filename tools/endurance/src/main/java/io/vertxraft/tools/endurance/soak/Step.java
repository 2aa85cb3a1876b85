package io.vertxraft.tools.endurance.soak;

import io.vertxraft.tools.endurance.event.Events;
import java.io.IOException;
import java.util.Locale;
import java.util.Random;

/** The events of a soak test. */
enum Step {
  KILL,
  PAUSE,
  FULL_DISK,
  LOST_DISK,
  RESTORED_VOLUME,
  PARTITION,
  MOVE,
  BACKUP,
  WITNESS_QUORUM,
  REPAIR;

  /** Returns whether the event can happen to a deployment. */
  boolean appliesTo(Deployment deployment) {
    return switch (this) {
      case WITNESS_QUORUM -> !deployment.site().group().witnesses().isEmpty();
      case REPAIR -> deployment.site().isSharded();
      default -> true;
    };
  }

  /** Returns whether the event is a fault of one member, which may be a witness. */
  boolean hasVictim() {
    return switch (this) {
      case KILL, PAUSE, FULL_DISK, LOST_DISK, RESTORED_VOLUME, PARTITION -> true;
      case MOVE, BACKUP, WITNESS_QUORUM, REPAIR -> false;
    };
  }

  /** Runs the event, and returns its description. */
  String play(Deployment deployment, Random random) throws IOException, InterruptedException {
    return switch (this) {
      case KILL, PAUSE, FULL_DISK, LOST_DISK ->
          Events.all().stream()
              .filter(event -> event.name().equals(toString()))
              .findFirst()
              .orElseThrow()
              .play(deployment.site(), random);
      case RESTORED_VOLUME -> RestoredVolume.play(deployment.site(), random);
      case PARTITION -> deployment.partition(random);
      case MOVE -> deployment.move(random);
      case BACKUP -> deployment.backUp();
      case WITNESS_QUORUM -> WitnessQuorum.play(deployment.site(), random);
      case REPAIR -> Repair.play(deployment.site(), random);
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
