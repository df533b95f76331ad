# shellcheck shell=bash
# The Redis builds that come with Selaras. They are meant for development only.

# bundled_redis DIR: the executable for this platform, if there is one
bundled_redis() {
  local os arch
  os=$(uname -s | tr '[:upper:]' '[:lower:]')
  case $(uname -m) in x86_64) arch=amd64 ;; arm64 | aarch64) arch=arm64 ;; *) arch=$(uname -m) ;; esac
  find "$1" -maxdepth 1 -name "redis-server-*-$os-$arch" 2>/dev/null | head -1
}

# scratch_redis: an executable for a temporary node; the bundled one if it runs here, else an installed one
scratch_redis() {
  local program
  for program in "$SERVER/redis-server" "$(bundled_redis "$SERVER/redis")" redis-server valkey-server; do
    if "$program" --version >/dev/null 2>&1; then command -v "$program" && return; fi
  done
  return 1
}
