#!/usr/bin/env bash
# Usage: tools/release/containers/test-compose.sh
#
# Runs deploy/compose.yaml, and checks from the host that its records survive the loss of a node and the recreation of
# all containers. Needs Docker on Linux, and the ports 9092 to 9094.
set -euo pipefail
cd "$(dirname "$0")/../../.."
source tools/release/containers/records.sh

# Its own project name keeps the test away from the volumes of a cluster that was started from the same file.
compose() {
  docker compose --file deploy/compose.yaml --project-name "chronik-test-$$" "$@"
}

client() {
  docker run --rm --interactive --network host chronik "$@" \
    --bootstrap-server localhost:9092,localhost:9093,localhost:9094
}

clean_up() {
  if [ "$1" != 0 ]; then compose logs || true; fi
  compose down --volumes
}
trap 'clean_up $?' EXIT

compose up --build --wait --wait-timeout 180
client status --wait 60
compose exec -T chronik-1 chronik status --wait 60
produce 1 100
client status --wait 60

compose stop chronik-1
produce 101 200
expect_records 200

compose down
compose up --wait --wait-timeout 180
client status --wait 60
expect_records 200
