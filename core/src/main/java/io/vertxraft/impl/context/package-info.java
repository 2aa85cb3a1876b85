/**
 * Binds futures, traces and lifetimes to Vert.x contexts. Shared by all modules; not API.
 *
 * <p><b>Futures are bound to the caller's context</b> ({@code CallerFutures}), because an unbound
 * future's {@code timeout} runs outside Vert.x. Each batch of results is one task on the verticle's
 * context, and each promise restores its request's duplicated context. Virtual threads get one task
 * per result, because a handler may await a later one. Only a {@code VertxExecutor} binds futures,
 * so the simulator ignores the calling thread.
 *
 * <p><b>The calls of one event-loop turn form one batch</b> ({@code BatchTrigger}). Any other task
 * for the member's context releases them first, so they keep their order and a blocked caller
 * delays no other.
 *
 * <p><b>Clients send on a copy of the caller's context locals</b> ({@code RequestTrace}), because
 * the caller's context may be a blocked worker. Without a tracer nothing is copied.
 *
 * <p><b>Storage and transport close with their verticle, after their last group</b> ({@code
 * SharedResource}). Vert.x runs close hooks concurrently and does not wait for starting children,
 * and other verticles may share the resource.
 */
package io.vertxraft.impl.context;
