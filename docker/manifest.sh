#!/usr/bin/env bash
# Prints the chart with its default values. After changing the chart, run: docker/manifest.sh >docker/kubernetes.yaml
set -euo pipefail
cat <<'EOF'
# Three nodes, each with its own Redis and volume, at http://selaras:8001 within their namespace.
# Generated from the Helm chart by docker/manifest.sh. Put your image into both "image:" lines of your copy, and run:
#
#   kubectl create secret generic selaras --from-file=tokens --from-literal=redis-password=$(openssl rand -hex 32)
#   kubectl apply -f docker/kubernetes.yaml
#
# docs/start/install.md#kubernetes explains how to create the token file.
EOF
# Helm versions differ in their blank lines.
helm template selaras "$(dirname "$0")/helm/selaras" --skip-tests | sed '/^# Source: /d; /^$/d'
