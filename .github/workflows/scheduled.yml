# The checks that are too slow for .ci/run, or that need Java or Go. See CONTRIBUTING.md.
name: Scheduled checks

on:
  schedule:
    - cron: "17 2 * * 0" # Sundays at 02:17 UTC
  workflow_dispatch:

permissions:
  contents: read

jobs:
  injected-bugs:
    name: ${{ matrix.check }}
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        check: ["raft:bugs", "sim:bugs", "wal:crash -- --bugs", "model -- --bugs"]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .node-version
      - run: npm run verify ${{ matrix.check }}

  tla:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .node-version
      - uses: ./.github/actions/setup-java
      # The check downloads TLC with pip.
      - uses: actions/setup-python@v5
        with:
          python-version-file: .python-version
      - run: npm run verify raft:tla
      - run: npm run verify raft:tla -- --bugs

  linearizable:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .node-version
      - uses: actions/setup-go@v5
        with:
          go-version-file: tools/fuzz/linearizable/porcupine/go.mod
          cache-dependency-path: tools/fuzz/linearizable/porcupine/go.sum
      # Each run has a new fault schedule.
      - run: npm run verify raft:linearizable -- --seed "$GITHUB_RUN_NUMBER"

  clients:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .node-version
      - uses: ./.github/actions/setup-java
      - uses: actions/setup-go@v5
        with:
          go-version-file: tools/compat/clients/franz-go/go.mod
          cache-dependency-path: tools/compat/clients/franz-go/go.sum
      - uses: actions/setup-python@v5
        with:
          python-version-file: .python-version
      - name: Install confluent-kafka, which the checks of protocol migration and the mirror need besides Java
        run: pip install --requirement tools/compat/schemas/requirements.txt
      - name: Download Apache Kafka
        id: kafka
        run: >-
          mvn --batch-mode --quiet --file .github/kafka-pom.xml
          enforcer:enforce dependency:copy-dependencies -DoutputDirectory="$RUNNER_TEMP/kafka"
      # With --only, a client that is missing fails the check instead of being skipped.
      - name: Clients, tools, Kafka Streams and Kafka Connect
        run: >-
          npm run verify clients -- --kafka-libs "$RUNNER_TEMP/kafka" --only franz-go --only java --only java-share
          --only share-tools --only protocol-migration --only streams --only connect
      - name: TLS and authentication
        if: ${{ !cancelled() && steps.kafka.outcome == 'success' }}
        run: npm run verify clients -- security --kafka-libs "$RUNNER_TEMP/kafka" --only franz-go --only java
      - name: Migration from Apache Kafka with a mirror
        if: ${{ !cancelled() && steps.kafka.outcome == 'success' }}
        run: npm run verify clients -- mirror --kafka-libs "$RUNNER_TEMP/kafka"
      - name: Schema registry
        if: ${{ !cancelled() && steps.kafka.outcome == 'success' }}
        run: npm run verify clients -- schemas --only franz-go
      - name: The verdicts of the chaos tool on Apache Kafka
        if: ${{ !cancelled() && steps.kafka.outcome == 'success' }}
        run: npm run verify chaos:kafka -- --kafka-libs "$RUNNER_TEMP/kafka"

  simulation:
    runs-on: ubuntu-24.04
    timeout-minutes: 270
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .node-version
      # Each run covers new seeds. A failure prints the command that replays its seed.
      - run: npm run sim -- --minutes 220 --from "$((GITHUB_RUN_NUMBER * 1000000))"
      - run: npm run sim -- --minutes 20 --only-queue --from "$((GITHUB_RUN_NUMBER * 1000000))"
