package io.vertxraft.app.scenarios.releases;

import io.vertxraft.app.RaftModel;
import java.util.stream.Stream;

/** A release that a member's process can run. Its name is unique among all services. */
interface ServiceRelease {
  String name();

  RaftModel<?> model();

  static ServiceRelease named(String name) {
    return Stream.<ServiceRelease[]>of(Release.values(), Depot.values())
        .flatMap(Stream::of)
        .filter(release -> release.name().equals(name))
        .findAny()
        .orElseThrow();
  }
}
