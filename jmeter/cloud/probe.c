/* probe FOLDER NAMESPACE ADDRESS
 *
 * Prints how long it takes to append 1 KB to a file in the folder and sync it, and how long a TCP round trip takes
 * from here to that address in that network namespace. */
#include "simulator.h"

#include <arpa/inet.h>
#include <sys/socket.h>

enum { SAMPLES = 200, MAX_SECONDS = 120 };

static int file, near_end, far_end;
static char payload[1024];

static void append(void) {
  checked(write(file, payload, sizeof payload), "write");
  checked(fdatasync(file), "fdatasync");
}

static void transfer(int from, int to) {
  checked(send(from, payload, sizeof payload, 0), "send");
  checked(recv(to, payload, sizeof payload, MSG_WAITALL), "recv");
}

static void round_trip(void) {
  transfer(near_end, far_end);
  transfer(far_end, near_end);
}

static int ascending(const void *a, const void *b) {
  double difference = *(const double *)a - *(const double *)b;
  return (difference > 0) - (difference < 0);
}

static void report(const char *words, void (*step)(void)) {
  double millis[SAMPLES];
  for (int i = 0; i < SAMPLES; i++) {
    int64_t begun = nano_time();
    step();
    millis[i] = (nano_time() - begun) / 1e6;
  }
  qsort(millis, SAMPLES, sizeof *millis, ascending);
  printf("%s %.2f ms (p90 %.2f)", words, millis[SAMPLES / 2], millis[SAMPLES * 9 / 10]);
}

static void connect_ends(const char *namespace, const char *host) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = inet_addr(host)};
  socklen_t size = sizeof address;
  near_end = checked(socket(AF_INET, SOCK_STREAM, 0), "socket");
  enter_network(namespace);
  int server = checked(socket(AF_INET, SOCK_STREAM, 0), "socket");
  checked(bind(server, (struct sockaddr *)&address, size), host);
  checked(listen(server, 1), "listen");
  checked(getsockname(server, (struct sockaddr *)&address, &size), "getsockname");
  checked(connect(near_end, (struct sockaddr *)&address, size), host);
  far_end = checked(accept(server, NULL, NULL), "accept");
}

int main(int argc, char **argv) {
  if (argc != 4) errx(2, "usage: probe FOLDER NAMESPACE ADDRESS");
  alarm(MAX_SECONDS);
  file = checked(open(argv[1], O_TMPFILE | O_WRONLY, 0600), argv[1]);
  connect_ends(argv[2], argv[3]);
  report("a sync takes", append);
  report(", and a round trip", round_trip);
  puts("");
}
