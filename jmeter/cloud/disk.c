/* disk MILLISECONDS FOLDER COMMAND...
 *
 * Makes every fsync and fdatasync of the command and its descendants take at least that long. The file is really
 * synced meanwhile. Each sync adds a byte to FOLDER/PID, so that scripts can count them.
 *
 * The calls are intercepted with seccomp, because a preloaded library would miss those of Go programs such as etcd. */
#include "simulator.h"

#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <pthread.h>
#include <stddef.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>

enum { CONCURRENT_SYNCS = 32 };

/* The filter applies to this program too, which marks its own syncs in an argument that the calls do not use. */
enum { OWN_SYNC = 0x5e1a7a51 };

static int64_t duration;
static int counts, listener;

static int intercept_syncs(void) {
  struct sock_filter steps[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fsync, 1, 0),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fdatasync, 0, 3),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[1])),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, OWN_SYNC, 1, 0),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
  };
  struct sock_fprog filter = {sizeof steps / sizeof *steps, steps};
  int flags = SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV;
  return checked(syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &filter), "seccomp (needs Linux 5.19)");
}

/* Returns 0 or a negative error number. */
static int sync_file(const struct seccomp_notif *call) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%u/fd/%d", call->pid, (int)call->data.args[0]);
  int file = open(path, O_RDONLY | O_NONBLOCK | O_NOCTTY);
  if (file < 0) return errno == ENOENT ? -EBADF : -EINVAL;
  int result = syscall(call->data.nr, file, OWN_SYNC) < 0 ? -errno : 0;
  close(file);
  return result;
}

static void count_sync(unsigned thread) {
  char line[128], process[16] = "";
  snprintf(line, sizeof line, "/proc/%u/status", thread);
  FILE *status = fopen(line, "r");
  if (!status) return; /* it was killed */
  while (!*process && fgets(line, sizeof line, status)) sscanf(line, "Tgid: %15s", process);
  fclose(status);
  if (!*process) return;
  int file = checked(openat(counts, process, O_WRONLY | O_APPEND | O_CREAT, 0644), "counting a sync");
  checked(write(file, ".", 1), "counting a sync");
  close(file);
}

/* One thread waits at a time, since the kernel would wake all of them for each call. */
static struct seccomp_notif next_call(void) {
  static pthread_mutex_t waiting = PTHREAD_MUTEX_INITIALIZER;
  struct seccomp_notif call = {0};
  pthread_mutex_lock(&waiting);
  while (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) < 0) {
    if (errno != EINTR && errno != ENOENT) err(1, "receiving a sync");
  }
  pthread_mutex_unlock(&waiting);
  return call;
}

static void *serve(void *unused) {
  for (;;) {
    struct seccomp_notif call = next_call();
    struct timespec done = as_timespec(nano_time() + duration);
    struct seccomp_notif_resp response = {.id = call.id, .error = sync_file(&call)};
    count_sync(call.pid);
    clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &done, NULL);
    ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &response); /* fails only if the caller was killed */
  }
  return unused;
}

int main(int argc, char **argv) {
  if (argc < 4) errx(2, "usage: disk MILLISECONDS FOLDER COMMAND...");
  duration = atof(argv[1]) * 1e6;
  counts = checked(open(argv[2], O_DIRECTORY | O_CLOEXEC), argv[2]);
  listener = intercept_syncs();
  continue_beside(argv + 3);
  for (int i = 1; i < CONCURRENT_SYNCS; i++) {
    pthread_t thread;
    if (pthread_create(&thread, NULL, serve, NULL) != 0) errx(1, "cannot start a thread");
  }
  serve(NULL);
}
