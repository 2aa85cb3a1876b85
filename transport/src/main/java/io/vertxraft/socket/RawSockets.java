package io.vertxraft.socket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;

/** Socket operations that Vert.x offers only on its internal type: Netty buffers without a copy. */
final class RawSockets {
  /** The return type differs between Vert.x 5.0 and 5.2, so a direct call links with only one. */
  private static final MethodHandle MESSAGE_HANDLER = messageHandler();

  private RawSockets() {}

  private static MethodHandle messageHandler() {
    try {
      return MethodHandles.publicLookup()
          .unreflect(NetSocketInternal.class.getMethod("messageHandler", Handler.class));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Vert.x is not supported: " + e.getMessage(), e);
    }
  }

  /** Sets the handler of the buffers that the network has read. */
  static void handle(NetSocket socket, Handler<Object> handler) {
    try {
      MESSAGE_HANDLER.invoke((NetSocketInternal) socket, handler);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("the method declares no exception", e);
    }
  }

  static Future<Void> write(NetSocket socket, ByteBuf buffer) {
    return ((NetSocketInternal) socket).writeMessage(buffer);
  }

  static ByteBufAllocator allocator(NetSocket socket) {
    return ((NetSocketInternal) socket).channelHandlerContext().alloc();
  }
}
