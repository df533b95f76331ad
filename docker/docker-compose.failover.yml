# The shape that `selaras init` sets up: each of three nodes has a Redis in its container, and they choose the master.
#   docker compose -f docker/docker-compose.yml -f docker/docker-compose.failover.yml up --build -d --remove-orphans
#
# Switch the first machine off, and on again. No acknowledged lock or message is lost:
#   docker kill selaras-node-1
#   docker start selaras-node-1
#
# In an upgrade, a healthy node may still be filling its Redis. So before you go on to the next node, run:
#   docker exec selaras-node-1 selaras wait-ready
#
# Run `down` before you add this file to a cluster, and `down -v` before you leave it out again.
#
# A cluster with the sentinels of release 0.4 keeps its messages. Stop it with `down --remove-orphans`, and start it as
# above. Its queues then wait for `selaras redis recover`: docs/reference/sentinels.md.

x-settings: &settings
  REDIS_OWN_CONFIG_FILE: /etc/selaras/redis.conf
  # no port of Redis is published
  REDIS_PASSWORD: "${REDIS_PASSWORD:-selaras}"

x-node: &node
  depends_on:
    redis:
      condition: service_completed_successfully
  # the node stops first, and then its Redis
  stop_grace_period: 45s
  mem_limit: 2g

services:
  node-1:
    <<: *node
    environment:
      <<: *settings
      REDIS_OWN_ADDRESS: node-1:6379
    volumes: ["redis:/data/redis", "./redis.conf:/etc/selaras/redis.conf:ro"]

  node-2:
    <<: *node
    environment:
      <<: *settings
      REDIS_OWN_ADDRESS: node-2:6379
    volumes: ["redis-2:/data/redis", "./redis.conf:/etc/selaras/redis.conf:ro"]

  node-3:
    <<: *node
    environment:
      <<: *settings
      REDIS_OWN_ADDRESS: node-3:6379
    volumes: ["redis-3:/data/redis", "./redis.conf:/etc/selaras/redis.conf:ro"]

  # The nodes need no shared Redis, so this service only gives the volumes to their user, and ends.
  redis:
    entrypoint: [chown, -R, "10001", /data]
    command: [/data-2, /data-3]
    volumes: ["redis-2:/data-2", "redis-3:/data-3"]
    healthcheck: {test: [CMD, "true"]} # docker-compose 1.29 cannot disable that of the first file
    restart: "no"

volumes:
  redis-2: {name: selaras-redis-2}
  redis-3: {name: selaras-redis-3}
