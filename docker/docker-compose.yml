# Three nodes and their Redis:  docker compose -f docker/docker-compose.yml up --build -d
# The API of node-N is at localhost:800N, as soon as `docker ps` shows it as healthy. The Raft logs, the pages of deep
# queues and the append-only file of Redis are in volumes, which survive `down` (not `down -v`). The ports are published
# to this machine only, because the nodes serve every caller: in a container, all callers seem to come from another
# machine. Set SECURITY_MODE before you publish the ports to others.
#
# Upgrade, one node after the other; `up --build` would restart all at once:
#   docker tag selaras selaras:before
#   docker compose -f docker/docker-compose.yml build node-1
#   docker compose -f docker/docker-compose.yml up -d --no-deps node-1    # then node-2 and node-3, each when the
#                                                                         # last one is healthy
#
# Cut a node off, to see what a partition does, and connect it again:
#   docker network disconnect selaras selaras-node-1
#   docker network connect --alias node-1 selaras selaras-node-1
#
# Restore a backup, with the file `restore` from docs/operating/backup.md#restore, while all nodes are stopped:
#   for n in 1 2 3; do
#     docker run --rm --user root --entrypoint sh -v selaras-node-$n:/data -v "$PWD":/from:ro selaras -c \
#       '{ [ ! -e /data/raft ] || mv /data/raft "/data/raft.before-$(date +%s)"; } &&
#         cp /from/restore /data/ && chmod a+r /data/restore'
#   done
#   RAFT_RESTORE_FILE=/data/restore docker compose -f docker/docker-compose.yml up -d

x-settings: &settings
  JAVA_OPTS: "${JAVA_OPTS:-}"
  LOG_FORMAT: "${LOG_FORMAT:-text}"
  SECURITY_MODE: "${SECURITY_MODE:-open}"
  SECURITY_OPEN_REMOTE: "true"
  # host names that callers may use besides localhost and IP addresses; this protects from DNS rebinding
  SECURITY_OPEN_HOSTS: "${SECURITY_OPEN_HOSTS-node-1,node-2,node-3}"
  SECURITY_TOKENS: "${SECURITY_TOKENS:-}"
  RAFT_RESTORE_FILE: "${RAFT_RESTORE_FILE:-}"
  PAGES_MODE: "${PAGES_MODE:-on}"
  # all volumes are on one disk, on which Redis needs three times its maxmemory
  PAGES_DISK_RESERVE_MB: "${PAGES_DISK_RESERVE_MB:-4096}"
  # the addresses of the nodes for browsers
  CONSOLE_NODES: >-
    node-1=http://localhost:${HTTP_PORT_1:-8001},node-2=http://localhost:${HTTP_PORT_2:-8002},node-3=http://localhost:${HTTP_PORT_3:-8003}

x-node: &node
  image: selaras
  pull_policy: never # node-1 builds it
  depends_on: &redis-first
    redis:
      condition: service_healthy
  restart: unless-stopped
  # a node usually stops in a few seconds, and its timeouts add up to less than this
  stop_grace_period: 30s
  mem_limit: 1g
  # connections into a network partition are closed after about ten seconds instead of a quarter of an hour
  sysctls:
    net.ipv4.tcp_retries2: 5
  logging: &logging
    driver: json-file
    options: {max-size: 10m, max-file: "3"}

# node-1 first, since it builds the image: docker-compose 1.29 looks for the image of each service in this order
x-other-node: &other-node
  <<: *node
  depends_on:
    <<: *redis-first
    node-1:
      condition: service_started

services:
  node-1:
    <<: *node
    # Only this service builds the image. Newer versions of Compose build services in parallel, and parallel exports of
    # the same image can fail.
    build:
      context: ..
      dockerfile: docker/Dockerfile
      # each has a default in the Dockerfile
      args: [MAVEN_IMAGE, JRE_IMAGE, REDIS_IMAGE]
      # use `host` if build containers cannot reach a Maven repository
      network: ${BUILD_NETWORK:-default}
    container_name: selaras-node-1
    environment:
      <<: *settings
      NODE_ID: node-1
    ports: ["127.0.0.1:${HTTP_PORT_1:-8001}:8001"]
    volumes: ["node-1:/data"]

  node-2:
    <<: *other-node
    container_name: selaras-node-2
    environment:
      <<: *settings
      NODE_ID: node-2
    ports: ["127.0.0.1:${HTTP_PORT_2:-8002}:8001"]
    volumes: ["node-2:/data"]

  node-3:
    <<: *other-node
    container_name: selaras-node-3
    environment:
      <<: *settings
      NODE_ID: node-3
    ports: ["127.0.0.1:${HTTP_PORT_3:-8003}:8001"]
    volumes: ["node-3:/data"]

  redis:
    image: ${REDIS_IMAGE:-redis:8.2-bookworm}
    container_name: selaras-redis
    # With maxmemory, a full Redis refuses new messages and values but still serves all other calls. Without it, the
    # system would kill Redis for lack of memory, and again after each restart.
    command: [redis-server, --appendonly, "yes", --save, "", --maxmemory, 512mb]
    volumes: ["redis:/data"]
    healthcheck:
      test: [CMD, redis-cli, ping]
      interval: 2s
      timeout: 2s
      retries: 10
    restart: unless-stopped
    mem_limit: 1g
    logging: *logging

volumes:
  node-1: {name: selaras-node-1}
  node-2: {name: selaras-node-2}
  node-3: {name: selaras-node-3}
  redis: {name: selaras-redis}

networks:
  default: {name: selaras}
