package io.vertxraft.server.impl;

import io.vertxraft.Member;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.server.impl.config.ServerOptions;
import io.vertxraft.server.impl.http.ListenException;
import io.vertxraft.spi.StorageException;
import java.net.BindException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Locale;

/**
 * Describes a startup failure in terms of command-line options, which storage and transport do not
 * know.
 */
public final class StartTrouble {
  private StartTrouble() {}

  /** Returns one line with the option, the cause and the remedy. */
  public static String describe(Throwable cause, ServerOptions options) {
    StorageException storage = find(StorageException.class, cause);
    if (storage != null) {
      return ofStorage(storage, options);
    }
    if (cause instanceof ListenException) {
      return String.format(
          Locale.ROOT,
          "--http is '%s', where this process cannot listen: %s; choose another address or port",
          options.http().address(),
          reason(cause.getCause()));
    }
    if (find(BindException.class, cause) != null
        || find(UnknownHostException.class, cause) != null) {
      return ofPeerAddress(cause, options);
    }
    String message = cause.getMessage();
    return message == null ? "unexpected failure: " + cause : message;
  }

  private static String ofStorage(StorageException storage, ServerOptions options) {
    if (storage.kind() == StorageException.Kind.UNSUPPORTED_PLATFORM) {
      return storage.getMessage().replace("the storage engine", "--storage-engine");
    }
    FileSystemException file = find(FileSystemException.class, storage);
    String trouble =
        file == null || storage.kind() != StorageException.Kind.IO_ERROR
            ? storage
                .getMessage()
                .replace("correct the directory, or nodeId and clusterId", "correct one of these")
                .replace("set the option 'directory' to another path", "choose another one")
            : String.format(
                Locale.ROOT,
                "the directory cannot be created or used: %s; choose another one",
                reason(file));
    String given =
        storage.kind() == StorageException.Kind.WRONG_OWNER
            ? String.format(
                Locale.ROOT,
                "--data is '%s', --id is '%s', --cluster-id is '%s'",
                options.dataDirectory(),
                options.raft().getNodeId(),
                options.raft().getClusterId())
            : String.format(Locale.ROOT, "--data is '%s'", options.dataDirectory());
    return given + ": " + trouble;
  }

  private static String ofPeerAddress(Throwable cause, ServerOptions options) {
    String id = options.raft().getNodeId();
    Member self = options.self();
    GrpcTransportOptions peers = options.peers();
    if (peers.getBindHost() != null || peers.getBindPort() != 0) {
      return String.format(
          Locale.ROOT,
          "--bind is '%s:%d', where this process cannot listen for its peers: %s; %s",
          options.peerBindHost(),
          peers.getBindPort() == 0 ? self.getPort() : peers.getBindPort(),
          reason(cause),
          "give an address of this machine and a free port");
    }
    return String.format(
        Locale.ROOT,
        "--members has '%s', where this process cannot listen for its peers: %s; %s",
        self,
        reason(cause),
        find(UnknownHostException.class, cause) != null
            ? "correct it on every member"
            : isForeign(cause)
                ? "if others reach " + id + " there, --bind names the address of this machine"
                : "stop the process that uses the port, or give "
                    + id
                    + " another one on every member");
  }

  /** Returns whether the address is not local to this machine, as behind NAT. */
  private static boolean isForeign(Throwable cause) {
    BindException bind = find(BindException.class, cause);
    return bind != null && String.valueOf(bind.getMessage()).contains("assign requested address");
  }

  private static String reason(Throwable cause) {
    UnknownHostException host = find(UnknownHostException.class, cause);
    if (host != null) {
      return "the host name is not known";
    }
    if (cause instanceof NoSuchFileException missing) {
      return "no such file or directory: " + missing.getFile();
    }
    if (cause instanceof AccessDeniedException denied) {
      return "no permission for " + denied.getFile();
    }
    BindException bind = find(BindException.class, cause);
    Throwable told = bind == null ? cause : bind;
    return told.getMessage() == null ? told.toString() : told.getMessage().strip();
  }

  private static <T extends Throwable> T find(Class<T> type, Throwable cause) {
    for (Throwable at = cause; at != null; at = at.getCause()) {
      if (type.isInstance(at)) {
        return type.cast(at);
      }
    }
    return null;
  }
}
