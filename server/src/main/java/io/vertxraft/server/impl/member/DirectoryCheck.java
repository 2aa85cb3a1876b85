package io.vertxraft.server.impl.member;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftOptions;
import io.vertxraft.impl.backup.HostDirectory;
import io.vertxraft.leveldb.StorageOwner;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Keeps the member of one group from starting empty beside the data that it was meant to serve. */
final class DirectoryCheck {
  private static final int NAMED_MAX = 3;

  private DirectoryCheck() {}

  /** Returns why the member must not use a directory, or null. Blocks. */
  static String refusal(String directory, RaftOptions options) {
    StorageOwner owner;
    try {
      owner = StorageOwner.of(Path.of(directory));
    } catch (IOException | StorageException e) {
      // The directory is new, or the storage reports the problem when it opens.
      return null;
    }
    List<String> ids = owner.groups().stream().map(StorageOwner.Group::groupId).toList();
    boolean isOwn =
        owner.clusterId().equals(options.getClusterId())
            && owner.nodeId().equals(options.getNodeId());
    if (!isOwn || ids.isEmpty() || ids.contains(options.getGroupId())) {
      return null;
    }
    if (ids.stream().anyMatch(HostDirectory::isRegistry)) {
      return format(
          "the directory '%s' belongs to a host of many groups, and has no group '%s': start the program that wrote it, or use another directory",
          directory, options.getGroupId());
    }
    return format(
        "the directory '%s' holds %s%s, but not this member's group '%s': use another directory, or restore a backup of that group under its own id",
        directory,
        ids.stream()
            .limit(NAMED_MAX)
            .map(id -> "group '" + id + "'")
            .collect(Collectors.joining(", ")),
        ids.size() > NAMED_MAX ? " and more" : "",
        options.getGroupId());
  }
}
