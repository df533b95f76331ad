# The shape that `selaras init` sets up: each of three nodes has a Redis and a sentinel.
#   docker compose -f docker/docker-compose.yml -f docker/docker-compose.failover.yml up --build -d
#
# Switch the first machine off, and on again. No acknowledged lock or message is lost:
#   docker kill selaras-node-1 selaras-redis selaras-sentinel-1
#   docker start selaras-redis selaras-sentinel-1 selaras-node-1
#
# The servers have fixed addresses, because Docker forgets the name of a container that has stopped. SUBNET has their
# first three numbers. Run `down` before you add this file to a cluster, and `down -v` before you leave it out again or
# change SUBNET.

x-settings: &settings
  REDIS_SENTINEL_NODES: ${SUBNET:-172.29.66}.21:26379,${SUBNET:-172.29.66}.22:26379,${SUBNET:-172.29.66}.23:26379
  REDIS_SENTINEL_MASTER: selaras
  REDIS_WAIT_REPLICAS: "1"

x-server: &server
  image: redis:7.0-alpine
  entrypoint: [sh, /redis-failover.sh]
  environment:
    SERVERS: ${SUBNET:-172.29.66}.11:6379 ${SUBNET:-172.29.66}.12:6379 ${SUBNET:-172.29.66}.13:6379
    SENTINELS: ${SUBNET:-172.29.66}.21:26379 ${SUBNET:-172.29.66}.22:26379 ${SUBNET:-172.29.66}.23:26379
  restart: unless-stopped
  mem_limit: 1g
  logging:
    driver: json-file
    options: {max-size: 10m, max-file: "3"}

services:
  node-1:
    environment: *settings

  node-2:
    environment: *settings

  node-3:
    environment: *settings

  redis:
    <<: *server
    command: [redis, "1", /data, --dir, /data, --maxmemory, 512mb]
    volumes: ["redis:/data", "./redis-failover.sh:/redis-failover.sh:ro"]
    networks:
      default: {ipv4_address: "${SUBNET:-172.29.66}.11"}
    healthcheck:
      test: [CMD, redis-cli, -h, "${SUBNET:-172.29.66}.11", ping]

  redis-2:
    <<: *server
    container_name: selaras-redis-2
    command: [redis, "2", /data, --dir, /data, --maxmemory, 512mb]
    volumes: ["redis-2:/data", "./redis-failover.sh:/redis-failover.sh:ro"]
    networks:
      default: {ipv4_address: "${SUBNET:-172.29.66}.12"}

  redis-3:
    <<: *server
    container_name: selaras-redis-3
    command: [redis, "3", /data, --dir, /data, --maxmemory, 512mb]
    volumes: ["redis-3:/data", "./redis-failover.sh:/redis-failover.sh:ro"]
    networks:
      default: {ipv4_address: "${SUBNET:-172.29.66}.13"}

  sentinel-1:
    <<: *server
    container_name: selaras-sentinel-1
    command: [sentinel, "1", /data, --dir, /data]
    volumes: ["sentinel-1:/data", "./redis-failover.sh:/redis-failover.sh:ro"]
    networks:
      default: {ipv4_address: "${SUBNET:-172.29.66}.21"}

  sentinel-2:
    <<: *server
    container_name: selaras-sentinel-2
    command: [sentinel, "2", /data, --dir, /data]
    volumes: ["sentinel-2:/data", "./redis-failover.sh:/redis-failover.sh:ro"]
    networks:
      default: {ipv4_address: "${SUBNET:-172.29.66}.22"}

  sentinel-3:
    <<: *server
    container_name: selaras-sentinel-3
    command: [sentinel, "3", /data, --dir, /data]
    volumes: ["sentinel-3:/data", "./redis-failover.sh:/redis-failover.sh:ro"]
    networks:
      default: {ipv4_address: "${SUBNET:-172.29.66}.23"}

volumes:
  redis-2: {name: selaras-redis-2}
  redis-3: {name: selaras-redis-3}
  sentinel-1: {name: selaras-sentinel-1}
  sentinel-2: {name: selaras-sentinel-2}
  sentinel-3: {name: selaras-sentinel-3}

networks:
  default:
    name: selaras
    ipam:
      config:
        - subnet: ${SUBNET:-172.29.66}.0/24
          gateway: ${SUBNET:-172.29.66}.1
          ip_range: ${SUBNET:-172.29.66}.128/25   # for the nodes
