#!/usr/bin/env bash
# clients.sh [DIRECTORY]: makes the wheel for Python and the archive for npm, by default in target/clients, from where
# the next build of the release takes them. It needs Python 3.10 with pip, and Node.js 26 with npm.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
mkdir -p "${1:-$root/target/clients}"
out=$(cd "${1:-$root/target/clients}" && pwd)
cd "$root"
export PIP_DISABLE_PIP_VERSION_CHECK=1 npm_config_update_notifier=false

make_wheel() {
  local python command=(python3 -m pip wheel)
  # A Python that has the tools needs no download. Otherwise pip fetches them.
  for python in target/python-tools/bin/python3 python3 /usr/bin/python3; do
    if $python -c 'import pip, setuptools.config.pyprojecttoml, wheel' 2>/dev/null; then
      command=("$python" -m pip wheel --no-build-isolation --no-index)
      break
    fi
  done
  rm -rf src/python/build # it would keep files that have been deleted
  "${command[@]}" -q --no-deps --wheel-dir "$out" src/python/
}

make_archive() {
  cd src/node
  if [ ! node_modules/.package-lock.json -nt package-lock.json ]; then npm ci --loglevel=error --no-audit --no-fund; fi
  rm -rf dist
  npm run --silent build
  npm pack --silent --pack-destination "$out" >/dev/null
}

rm -f "$out"/selaras-*.whl "$out"/selaras-*.tgz
make_wheel
make_archive
ls "$out"/selaras-*.whl "$out"/selaras-*.tgz
