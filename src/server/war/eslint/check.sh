#!/usr/bin/env bash
# Checks the scripts of the web pages with ESLint; mvn verify -Plinters calls this. Where ESLint cannot run it says so and
# succeeds, but fails if CI is set. Files that passed are not checked again until one changes.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../../.."
CONFIGURATION=src/server/war/eslint INSTALLED=target/eslint
SOURCES=(src/server/war/main/webapp src/examples/jakarta-ee/src/main/webapp)

skip() {
  if [ -n "${CI:-}" ]; then echo "ESLint cannot run: $1" >&2; exit 1; fi
  echo "ESLint was skipped: $1"
  exit
}

if [ -e $INSTALLED/passed ] && [ -z "$(find $CONFIGURATION "${SOURCES[@]}" -type f -newer $INSTALLED/passed)" ]; then exit; fi
node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)' 2>/dev/null || skip 'it needs Node.js 26 or newer'
command -v npm >/dev/null || skip 'it needs npm'

if ! cmp -s $CONFIGURATION/package-lock.json $INSTALLED/package-lock.json; then
  rm -rf $INSTALLED $INSTALLED.new
  mkdir -p $INSTALLED.new
  cp $CONFIGURATION/package*.json $INSTALLED.new
  (cd $INSTALLED.new && npm ci --loglevel=error --no-audit --no-fund) || skip 'npm could not install it'
  mv $INSTALLED.new $INSTALLED
fi
cp $CONFIGURATION/eslint.config.js $INSTALLED      # it finds its imports there
$INSTALLED/node_modules/.bin/eslint --config $INSTALLED/eslint.config.js --max-warnings 0 "${SOURCES[@]}"
touch $INSTALLED/passed
