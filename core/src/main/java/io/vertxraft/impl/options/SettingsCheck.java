package io.vertxraft.impl.options;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/** The dry run of {@code MemberAdmin.reconfigure}, which the handles of a member implement. */
public interface SettingsCheck {
  /** Fails as {@code reconfigure} would, but changes nothing. */
  Future<Void> checkSettings(JsonObject changes);
}
