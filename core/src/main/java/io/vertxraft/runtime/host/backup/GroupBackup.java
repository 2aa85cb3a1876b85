package io.vertxraft.runtime.host.backup;

import io.vertx.core.json.JsonObject;
import io.vertxraft.Backup;

/** The backup of a hosted group, with the options in which that differs from the defaults. */
public record GroupBackup(Backup backup, JsonObject overrides) {}
