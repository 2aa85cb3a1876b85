/*
 * Simulates a disk of its own for each process. Preloaded, it makes every sync sleep for SYNC_US microseconds (250 by
 * default) instead of waiting for a device. Nothing becomes durable, so use it only with a directory in memory.
 */
#include <errno.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <time.h>

static long sync_micros = 250;

__attribute__((constructor)) static void read_setting(void) {
  const char *setting = getenv("SYNC_US");
  if (setting != NULL) {
    sync_micros = atol(setting);
  }
}

static int simulate_sync(void) {
  struct timespec left = {sync_micros / 1000000, sync_micros % 1000000 * 1000};
  while (nanosleep(&left, &left) != 0 && errno == EINTR) {
  }
  return 0;
}

int fsync(int file) { return simulate_sync(); }

int fdatasync(int file) { return simulate_sync(); }

int msync(void *address, size_t length, int flags) { return flags & MS_SYNC ? simulate_sync() : 0; }
