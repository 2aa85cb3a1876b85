/** The simulator's command line: batches of seeds, single runs in detail, and injected bugs. */
package io.vertxraft.tools.verification.cli;
