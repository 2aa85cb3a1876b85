package io.vertxraft.tools.endurance.group;

import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A copy of a member's data directory, which becomes outdated as the member continues. */
public final class VolumeCopy {
  private final ServerProcess member;
  private final Path copy;

  private VolumeCopy(ServerProcess member, Path copy) {
    this.member = member;
    this.copy = copy;
  }

  /** Stops a member, copies its directory, and starts it again. */
  public static VolumeCopy take(Site site, ServerProcess member)
      throws IOException, InterruptedException {
    Path copy = site.directory().resolve("volume-copy");
    site.group().stop(List.of(member));
    Launcher.of("cp", "-a", member.data().toString(), copy.toString()).runChecked();
    site.group().start(List.of(member));
    return new VolumeCopy(member, copy);
  }

  /** Replaces the directory of the member, which must not run, and uses up the copy. */
  public void restore() throws IOException, InterruptedException {
    Launcher.of("rm", "-rf", member.data().toString()).runChecked();
    Launcher.of("mv", copy.toString(), member.data().toString()).runChecked();
  }
}
