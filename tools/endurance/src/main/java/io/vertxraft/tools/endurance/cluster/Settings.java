package io.vertxraft.tools.endurance.cluster;

import java.nio.file.Path;
import java.time.Duration;

/**
 * The parameters of a run.
 *
 * @param libraries the directory with the jars of another manager, or null
 * @param fault how long a pause or a cut lasts; the quorum is lost for twice as long
 * @param slack added to each time limit
 * @param patience the longest wait for anything
 */
record Settings(
    Manager manager,
    Path coordinator,
    Path raftctl,
    Path libraries,
    Duration session,
    Duration fault,
    int rounds,
    Duration slack,
    Duration patience) {}
