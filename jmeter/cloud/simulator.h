/* What the simulated network, the simulated disk and their probe share. */
#define _GNU_SOURCE
#include <err.h>
#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

enum { NANOS_PER_SECOND = 1000000000 };

static inline int checked(int result, const char *what) {
  if (result < 0) err(1, "%s", what);
  return result;
}

static inline int64_t nano_time(void) {
  struct timespec value;
  clock_gettime(CLOCK_MONOTONIC, &value);
  return (int64_t)value.tv_sec * NANOS_PER_SECOND + value.tv_nsec;
}

static inline struct timespec as_timespec(int64_t nanos) {
  return (struct timespec){.tv_sec = nanos / NANOS_PER_SECOND, .tv_nsec = nanos % NANOS_PER_SECOND};
}

static inline void enter_network(const char *namespace) {
  int file = checked(open(namespace, O_RDONLY), namespace);
  checked(setns(file, CLONE_NEWNET), namespace);
  close(file);
}

/* Replaces this process with the command, and returns in a child that lives exactly as long. The child ignores the
 * signals to their group, because servers still need their disks and network to shut down. It has real-time priority,
 * so that busy cores do not lengthen its delays. */
static inline void continue_beside(char **command) {
  pid_t parent = getpid();
  if (checked(fork(), "fork") > 0) checked(execvp(command[0], command), command[0]);
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != parent) exit(0);
  signal(SIGINT, SIG_IGN);
  signal(SIGTERM, SIG_IGN);
  signal(SIGHUP, SIG_IGN);
  struct sched_param lowest = {.sched_priority = 1};
  if (sched_setscheduler(0, SCHED_FIFO, &lowest) < 0) warn("delays will grow under load: no real-time priority");
}
