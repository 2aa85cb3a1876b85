package io.vertxraft.server.impl.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import io.vertxraft.RaftNode;

/**
 * What an {@link HttpApplication} can use.
 *
 * @param node the started member; null on a host of many groups
 * @param registry the meters that {@code /metrics} serves
 * @param status the member's recent status; null on a host of many groups
 * @param responses writes responses and errors
 * @param adminActions whether the console has actions
 */
public record HttpServices(
    Vertx vertx,
    RaftNode node,
    MeterRegistry registry,
    StatusCache status,
    Responses responses,
    boolean adminActions) {}
