/** The HTTP port: access control, connection limits, health, metrics and the console. */
package io.vertxraft.server.impl.http;
