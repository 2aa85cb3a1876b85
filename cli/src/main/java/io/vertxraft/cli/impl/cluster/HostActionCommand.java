package io.vertxraft.cli.impl.cluster;

import io.vertxraft.cli.impl.http.ConnectionOptions;
import io.vertxraft.cli.impl.http.ConsoleClient;

/** Base class of the commands that run an action of a host's console. */
abstract class HostActionCommand extends ActionCommand {
  @Override
  final ConsoleClient open(ConnectionOptions to) {
    requireOwnOptions();
    return to.openRoot(ACTION_SECONDS);
  }
}
