/**
 * The client of the console's HTTP API.
 *
 * <p><b>{@code raftctl} has its own small HTTP/1.1 client.</b> It must know whether a failed
 * request was sent before it fails over, and the JDK's client dominated its start time.
 */
package io.vertxraft.cli.impl.http;
