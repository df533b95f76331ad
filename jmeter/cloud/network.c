/* network MILLISECONDS FOLDER COMMAND...
 *
 * Joins the network namespaces FOLDER/1 to FOLDER/4 with that round-trip time, while the command runs. Each gets a TUN
 * device, and a packet goes to the one that the last byte of its IPv4 destination names. Unlike netem, TUN is in
 * practically every kernel. Segmentation and checksums are offloaded, so 64 KB cost one read and one write. */
#include "simulator.h"

#include <errno.h>
#include <limits.h>
#include <linux/if_tun.h>
#include <linux/virtio_net.h>
#include <net/if.h>
#include <poll.h>
#include <string.h>
#include <sys/ioctl.h>

enum { HOSTS = 4, MAX_IN_FLIGHT = 4096, IP_START = sizeof(struct virtio_net_hdr), HOST_BYTE = IP_START + 19 };

struct packet {
  int64_t arrival;
  size_t size;
  unsigned char *bytes;
};

static struct pollfd devices[HOSTS];
static struct packet in_flight[MAX_IN_FLIGHT]; /* all take equally long, so the oldest arrives first */
static uint64_t accepted, delivered;

static int create_device(const char *folder, int host) {
  char namespace[PATH_MAX];
  snprintf(namespace, sizeof namespace, "%s/%d", folder, host);
  enter_network(namespace);
  int device = checked(open("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC), "/dev/net/tun");
  struct ifreq request = {.ifr_name = "cloud", .ifr_flags = IFF_TUN | IFF_NO_PI | IFF_VNET_HDR};
  checked(ioctl(device, TUNSETIFF, &request), "creating a TUN device");
  checked(ioctl(device, TUNSETOFFLOAD, TUN_F_CSUM | TUN_F_TSO4), "offloading");
  return device;
}

static void accept_packet(int device, int64_t arrival) {
  static unsigned char bytes[IP_START + 65536];
  ssize_t size = read(device, bytes, sizeof bytes);
  if (size < 0 && errno != EAGAIN) err(1, "reading a packet");
  if (size <= HOST_BYTE || bytes[IP_START] >> 4 != 4 || bytes[HOST_BYTE] < 1 || bytes[HOST_BYTE] > HOSTS) return;
  unsigned char *copy = accepted - delivered < MAX_IN_FLIGHT ? malloc(size) : NULL;
  if (copy) in_flight[accepted++ % MAX_IN_FLIGHT] = (struct packet){arrival, size, memcpy(copy, bytes, size)};
  else warnx("dropped a packet: too many are in flight");
}

/* Returns the time until the next packet arrives. */
static int64_t deliver_arrived(void) {
  for (; delivered < accepted; delivered++) {
    struct packet *packet = &in_flight[delivered % MAX_IN_FLIGHT];
    int64_t left = packet->arrival - nano_time();
    if (left > 0) return left;
    if (write(devices[packet->bytes[HOST_BYTE] - 1].fd, packet->bytes, packet->size) < 0) warn("dropped a packet");
    free(packet->bytes);
  }
  return NANOS_PER_SECOND;
}

int main(int argc, char **argv) {
  if (argc < 4) errx(2, "usage: network MILLISECONDS FOLDER COMMAND...");
  int64_t one_way = atof(argv[1]) * 1e6 / 2;
  for (int i = 0; i < HOSTS; i++) devices[i] = (struct pollfd){.fd = create_device(argv[2], i + 1), .events = POLLIN};
  continue_beside(argv + 3); /* in the last namespace */
  for (;;) {
    struct timespec timeout = as_timespec(deliver_arrived());
    if (ppoll(devices, HOSTS, &timeout, NULL) <= 0) continue;
    int64_t arrival = nano_time() + one_way;
    for (int i = 0; i < HOSTS; i++) {
      if (devices[i].revents) accept_packet(devices[i].fd, arrival);
    }
  }
}
