apiVersion: v2
name: selaras
description: Distributed locks, queues, jobs and a coherent cache
version: 0.11.0
appVersion: 0.11.0
