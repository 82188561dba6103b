#!/usr/bin/env bash
# Usage: tools/release/containers/test-image.sh <image>
#
# Starts one node, writes and reads records through its published port, and reads them again from a new container on
# the same volume. Needs Docker on Linux, and port 9092.
set -euo pipefail
image="${1:?usage: test-image.sh <image>}"
name="chronik-test-$$"
# shellcheck source=tools/release/containers/records.sh
source "$(dirname "$0")/records.sh"

client() {
  docker run --rm --interactive --network host "$image" "$@"
}

start_node() {
  docker run --detach --name "$name" --hostname chronik --publish 127.0.0.1:9092:9092 \
    --volume "$name:/var/lib/chronik" "$image"
  for _ in $(seq 120); do
    if [ "$(docker inspect --format '{{.State.Health.Status}}' "$name")" = healthy ]; then return; fi
    sleep 1
  done
  echo "the container did not become healthy within two minutes" >&2
  return 1
}

clean_up() {
  if [ "$1" != 0 ]; then docker logs "$name" || true; fi
  docker rm --force "$name"
  docker volume rm --force "$name"
}
trap 'clean_up $?' EXIT

start_node
produce 1 100 --compression lz4
produce 101 200 --compression snappy
produce 201 300 --compression zstd
expect_records 300

docker stop --time 30 "$name"
code="$(docker inspect --format '{{.State.ExitCode}}' "$name")"
if [ "$code" != 0 ]; then
  echo "the node did not shut down cleanly: its exit code is $code" >&2
  exit 1
fi
docker rm "$name"

start_node
produce 301 400
expect_records 400
