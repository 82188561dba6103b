import { SeededRandom } from "@chronik/wal/testing";
import { withBackup } from "./backup/backup-plan.ts";
import { between } from "./between.ts";
import { withDifferingFiles } from "./differing-files.ts";
import {
  EXPIRY_SAFETY_MS,
  faultsAfterExpiry,
  outlivesExpiry,
  restingClients,
  withShortPeriods,
} from "./expiry-plan.ts";
import type { FaultKind, FaultPlan } from "./fault-plan.ts";
import { DAY_MS, generateFaults, makeFault } from "./generate-faults.ts";
import { withinGuarantees } from "./guarantees.ts";
import { withLostTail } from "./lost-tail-plan.ts";
import { type AdminPlan, type ClientPlan, type Knobs, mayLoseRecords, type Plan } from "./plan.ts";
import { hasQueue, QUEUE_SAFETY_MS, queueClients, queueKnobs } from "./queue/queue-plan.ts";
import { withSchedule } from "./schedule-plan.ts";
import { withShareGroup } from "./share-plan.ts";
import { TargetPicker } from "./target-picker.ts";
import {
  dependentClients,
  electsUncleanly,
  UNCLEAN_SAFETY_MS,
  withStaleReplicas,
  withUncleanElections,
} from "./unclean-plan.ts";

const KIB = 1024;
const MIB = 1024 * KIB;

/**
 * Generates a plan from a seed using swarm testing (Groce et al., "Swarm Testing", 2012). Each seed omits most kinds of
 * faults, clients and unusual sizes, so that the remaining ones occur often enough to interact. Some seeds have no
 * faults.
 *
 * @param only Restricts faults to these kinds. Every plan then has faults and a cluster that can tolerate them.
 */
export function generate(seed: number, only?: readonly FaultKind[]): Plan {
  return withDifferingFiles(generateWithEqualFiles(seed, only));
}

function generateWithEqualFiles(seed: number, only?: readonly FaultKind[]): Plan {
  const random = new SeededRandom(Math.imul(seed, 0x9e3779b1) ^ 0x5eed);
  if (hasQueue(seed)) return generateWithQueue(seed, random, only);
  if (only === undefined && outlivesExpiry(seed)) return generateWithExpiry(seed, random);
  if (only?.includes("uncleanElection") ?? electsUncleanly(seed)) return generateWithLosses(seed, random, only);
  const drawn = only === undefined ? generateKnobs(random) : withCopies(generateKnobs(random));
  // Runs are short, because a few seeds reach whatever one long run would.
  const drawnMs = random.pick([2500, 4000, 5000, 10_000]);
  const plain = generateClients(random, drawn);
  // The plans of `generateWithLosses` combine losses with transactions.
  const clients = withConsumerProtocol(mayLoseRecords(drawn) ? plain : withTransactions(plain, seed), seed);
  const safetyMs = Math.max(
    SAFETY_MS_MIN,
    Math.min(drawnMs, Math.round((REQUESTS_MAX * 1000) / requestsPerS(clients))),
  );
  const journalFileBytes = Math.max(drawn.journalFileBytes, ...clients.map(journalBytesFor));
  // The plans of `generateWithLosses` combine losses with compaction.
  const compacted = !mayLoseRecords(drawn) && new SeededRandom(seed).chance(0.3);
  const segmentBytes = Math.max(
    drawn.segmentBytes,
    SEGMENT_BYTES_MIN,
    ...clients.map((client) => batchesPerSegment(clients, drawn.disk) * largestBatch(client)),
  );
  const optional = { ...writeBehind(seed), ...freeSpace(seed), ...leaderOnlyAcks(seed) };
  const knobs = { ...drawn, journalFileBytes, segmentBytes, compacted, ...optional };
  const faults = withCopyOnWrite(generateFaults(random, { knobs, safetyMs }, only), seed);
  const hasWrongClock = faults.some(({ kind }) => kind === "wrongClock") && !mayLoseRecords(knobs);
  const dated = hasWrongClock ? { ...knobs, compacted: false, retention: keepDays(random, knobs.retention) } : knobs;
  const plan = withBalancing({ seed, knobs: dated, clients, faults, safetyMs, healMs: HEAL_MS });
  const faulty = withLostTail(
    withStalledDisks(withBatchRot(withSnapshots(withScrubber(plan, only), only), only), only),
    only,
  );
  return withEmptyDisks(withBackup(withinGuarantees(withSchedule(withShareGroup(faulty)))), only);
}

/** A fifth of these runs end with initial voters that start on empty disks, unless faults are restricted. */
function withEmptyDisks(plan: Plan, only?: readonly FaultKind[]): Plan {
  const random = new SeededRandom(Math.imul(plan.seed, 0x1b873593));
  if (only !== undefined || !random.chance(0.2)) return plan;
  return { ...plan, emptyDisks: random.pick(["allButOne", "initialVoters"] as const) };
}

/** Generates a plan that has all features at once. See `expiry-plan.ts`. */
function generateWithExpiry(seed: number, random: SeededRandom): Plan {
  const short = { ...withShortPeriods(generateKnobs(random), random), ...writeBehind(seed), ...freeSpace(seed) };
  const knobs = electsUncleanly(seed) ? withStaleReplicas(short, seed) : short;
  const clients = withConsumerProtocol(restingClients(random), seed);
  const faults = faultsAfterExpiry(knobs, random);
  return withAllFeatures({ seed, knobs, clients, faults, safetyMs: EXPIRY_SAFETY_MS, healMs: HEAL_MS });
}

/** Generates a plan that loses committed records in unclean elections. See `unclean-plan.ts`. */
function generateWithLosses(seed: number, random: SeededRandom, only?: readonly FaultKind[]): Plan {
  const drawn = { ...generateKnobs(random), ...writeBehind(seed), ...freeSpace(seed) };
  const knobs = withStaleReplicas({ ...drawn, compacted: random.chance(0.5), retention: KEEP_ALL }, seed);
  const clients = withConsumerProtocol(dependentClients(random), seed);
  const faults = generateFaults(random, { knobs, safetyMs: UNCLEAN_SAFETY_MS }, only);
  return withAllFeatures({ seed, knobs, clients, faults, safetyMs: UNCLEAN_SAFETY_MS, healMs: HEAL_MS }, only);
}

/** Generates a plan with a job queue. See `queue/queue-plan.ts`. */
function generateWithQueue(seed: number, random: SeededRandom, only?: readonly FaultKind[]): Plan {
  const drawn = only === undefined ? generateKnobs(random) : withCopies(generateKnobs(random));
  const knobs = queueKnobs({ ...drawn, ...writeBehind(seed), ...freeSpace(seed) }, random);
  const clients = queueClients(random, knobs);
  const faults = withCopyOnWrite(generateFaults(random, { knobs, safetyMs: QUEUE_SAFETY_MS }, only), seed);
  const plan = { seed, knobs, clients, faults, safetyMs: QUEUE_SAFETY_MS, healMs: HEAL_MS };
  return withinGuarantees(withSnapshots(plan, only));
}

function withAllFeatures(drawn: Plan, only?: readonly FaultKind[]): Plan {
  const plan = withBalancing({ ...drawn, faults: withCopyOnWrite(drawn.faults, drawn.seed) });
  const faulty = withUncleanElections(withSnapshots(withScrubber(plan, only), only));
  return withBackup(withinGuarantees(withSchedule(withShareGroup(faulty))));
}

/**
 * A third of all clusters take metadata snapshots so often that new, lagging and restarted nodes need one. Many such
 * runs, and a few others, also flip bits in the metadata log, unless faults are restricted.
 */
function withSnapshots(plan: Plan, only?: readonly FaultKind[]): Plan {
  const random = new SeededRandom(Math.imul(plan.seed, 0x68e31da5));
  const takesSnapshots = random.chance(1 / 3) || only?.includes("raftRot") === true;
  const knobs = { ...plan.knobs, ...(takesSnapshots && { raftSnapshotEntries: random.pick([3, 10, 20]) }) };
  if (only !== undefined || !random.chance(takesSnapshots ? 0.4 : 0.05)) return { ...plan, knobs };
  return withLateFaults({ ...plan, knobs }, "raftRot", random);
}

/**
 * Of the runs that cannot lose records, one in eight flips bits in the batches of running replicas. These clusters
 * often have fewer replicas, so that a partition has only one copy or can move to another node, and half of them have
 * the scrubber.
 */
function withBatchRot(plan: Plan, only?: readonly FaultKind[]): Plan {
  const random = new SeededRandom(Math.imul(plan.seed, 0x3c6ef373));
  if (!(only?.includes("batchRot") ?? random.chance(1 / 8)) || mayLoseRecords(plan.knobs)) return plan;
  const { autoRebalanceMovesMax: _, ...drawn } = plan.knobs;
  const replicationFactor = Math.min(drawn.replicationFactor, random.pick([1, 2, 2, 3]));
  const knobs = {
    ...drawn,
    replicationFactor,
    minInsyncReplicas: Math.min(drawn.minInsyncReplicas, replicationFactor),
    // The accident waits for a full pass, which takes too long in small steps.
    ...((random.chance(0.4) || drawn.scrubStepBytes !== undefined) && { scrubStepBytes: 64 * KIB }),
  };
  const adjusted = { ...plan, knobs, clients: plan.clients.filter(({ kind }) => kind !== "mover") };
  return only === undefined ? withLateFaults(adjusted, "batchRot", random) : adjusted;
}

/**
 * In a quarter of the runs, disks stall for longer than the session timeout, or each write takes about that long. In
 * half of these, that happens amid the other faults, to one disk or to all. The others end with a stall in a healthy
 * cluster, whose outcome is checked.
 */
function withStalledDisks(plan: Plan, only?: readonly FaultKind[]): Plan {
  const random = new SeededRandom(Math.imul(plan.seed, 0x4cf5ad43));
  if (only !== undefined || !random.chance(1 / 4)) return plan;
  if (random.chance(0.5)) return withLateFaults(plan, "stalledNode", random);
  const { brokerSessionTimeoutMs: timeoutMs, nodeCount } = plan.knobs;
  const all = Array.from({ length: nodeCount }, (_, index) => index + 1);
  const targets = random.chance(0.25) ? all : [new TargetPicker(random, plan.knobs).one()];
  const when = { atMs: between(random, 0, plan.safetyMs >> 1), durationMs: between(random, timeoutMs, 4 * timeoutMs) };
  const how = random.chance(0.5)
    ? ({ kind: "stalledDisk" } as const)
    : ({ kind: "slowDisk", syncMs: timeoutMs * random.pick([0.3, 0.9, 1.2, 2]) } as const);
  const added = targets.map((target) => ({ ...when, ...how, target }));
  const safetyMs = Math.max(plan.safetyMs, when.atMs + timeoutMs + LATE_MS);
  return { ...plan, safetyMs, faults: [...plan.faults, ...added].sort((one, other) => one.atMs - other.atMs) };
}

/** Time by which a run is extended for faults that start only in a healthy cluster. */
const LATE_MS = 2000;

/** Extends the run with faults that start only in a healthy cluster, so that most other faults have ended. */
function withLateFaults(plan: Plan, kind: FaultKind, random: SeededRandom): Plan {
  const picker = new TargetPicker(random, plan.knobs);
  const safetyMs = plan.safetyMs + LATE_MS;
  const added = Array.from({ length: 3 }, () => ({
    atMs: between(random, plan.safetyMs, safetyMs - 1),
    ...makeFault(kind, random, picker),
  }));
  return { ...plan, safetyMs, faults: [...plan.faults, ...added].sort((one, other) => one.atMs - other.atMs) };
}

/** A quarter of all clusters throttle replication, and half of those that a node joins rebalance automatically. */
function withBalancing(plan: Plan): Plan {
  const random = new SeededRandom(Math.imul(plan.seed, 0x2545f491));
  const rate = () => random.pick([200, 5 * KIB, 100 * KIB]);
  const throttle = { leaderBytesPerS: rate(), followerBytesPerS: rate() };
  const isThrottled = random.chance(0.25) && plan.knobs.nodeCount > 1;
  const rebalances =
    random.chance(0.5) && !mayLoseRecords(plan.knobs) && plan.faults.some(({ kind }) => kind === "join");
  const knobs = {
    ...plan.knobs,
    ...(isThrottled && { throttle }),
    ...(rebalances && { autoRebalanceMovesMax: random.pick([1, 10]) }),
  };
  return { ...plan, knobs };
}

/** One fifth of all runs have the scrubber. Most of those get bit rot for it to find, unless faults are restricted. */
function withScrubber(plan: Plan, only?: readonly FaultKind[]): Plan {
  const random = new SeededRandom(Math.imul(plan.seed, 0x7feb352d));
  if (!random.chance(0.2)) return plan;
  const knobs = { ...plan.knobs, scrubStepBytes: random.pick([KIB, 4 * KIB, 64 * KIB]) };
  if (only !== undefined || random.chance(0.3)) return { ...plan, knobs };
  const somewhere = () => ({
    target: random.pick(["leaderOf0", "followerOf0"] as const),
    atMs: between(random, plan.safetyMs >> 2, plan.safetyMs - 1),
  });
  // A segment is corrupted only while the cluster is healthy, so some of these are skipped.
  const rot: FaultPlan[] = [
    { kind: "indexRot", ...somewhere() },
    ...Array.from({ length: 3 }, () => ({ kind: "segmentRot", live: true, ...somewhere() }) as const),
  ];
  return { ...plan, knobs, faults: [...plan.faults, ...rot].sort((one, other) => one.atMs - other.atMs) };
}

/** In a third of the runs, acks=1 does not wait for the commit. */
function leaderOnlyAcks(seed: number): Pick<Knobs, "allowsLeaderOnlyAcks"> {
  return new SeededRandom(Math.imul(seed, 0x5bd1e995)).chance(1 / 3) ? { allowsLeaderOnlyAcks: true } : {};
}

/** Two thirds of all runs use write-behind. Half of those have a budget that a few batches exhaust. */
function writeBehind(seed: number): Pick<Knobs, "writeBehindBytes"> {
  const writeBehindBytes = new SeededRandom(Math.imul(seed, 0x165667b1)).pick([0, 16 * KIB, 256 * KIB]);
  return writeBehindBytes === 0 ? {} : { writeBehindBytes };
}

/**
 * In half of all runs, disks report their free space, so that nodes can act before a write fails. In a third of those,
 * the journal has so little that its files stay at their minimum size.
 */
function freeSpace(seed: number): Pick<Knobs, "reportsFreeSpace" | "journalFreeBytesMax"> {
  const random = new SeededRandom(Math.imul(seed, 0x2c1b3c6d));
  if (!random.chance(0.5)) return {};
  return { reportsFreeSpace: true, ...(random.chance(1 / 3) && { journalFreeBytesMax: 1024 * KIB }) };
}

/** In one third of all runs, disks that fill up use copy-on-write. */
function withCopyOnWrite(faults: readonly FaultPlan[], seed: number): readonly FaultPlan[] {
  if (!new SeededRandom(Math.imul(seed, 0x27d4eb2f)).chance(1 / 3)) return faults;
  return faults.map((fault) =>
    fault.kind === "diskFull" || fault.kind === "fullLeader" ? { ...fault, copiesOnWrite: true } : fault,
  );
}

/** Retention is far longer than any run, so only a wrong clock can expire records. */
function keepDays(random: SeededRandom, { checkIntervalMs }: Knobs["retention"]): Knobs["retention"] {
  return { ageMs: random.pick([1, 7, 7, 30]) * DAY_MS, sizeBytes: -1, checkIntervalMs };
}

/** Adjusts the cluster so that it can tolerate the loss of one node's data. */
function withCopies<Some extends Omit<Knobs, "compacted">>(knobs: Some): Some {
  const nodeCount = Math.max(3, knobs.nodeCount);
  const replicationFactor = knobs.replicationFactor === 1 ? 3 : knobs.replicationFactor;
  const clockSkewPpm = Array.from({ length: nodeCount }, (_, index) => knobs.clockSkewPpm[index] ?? 0);
  return { ...knobs, nodeCount, replicationFactor, clockSkewPpm, uncleanElections: false, flushMessages: 1 };
}

/**
 * Limit on the requests of all producers in a run. Runs with fast producers are shortened, or a few busy runs would
 * dominate the total time.
 */
const REQUESTS_MAX = 200;
const SAFETY_MS_MIN = 2500;
/** Approximate latency of a transactional request. The next request waits for it. */
const REQUEST_MS = 10;

function requestsPerS(clients: readonly ClientPlan[]): number {
  let perS = 0;
  for (const client of clients) {
    if (client.kind === "producer") perS += client.recordsPerS / client.batchRecords;
    if (client.kind === "transactions") perS += 1000 / (client.pauseMs + REQUEST_MS);
  }
  return perS;
}

/** Many times the duration of a recovery: elections, session timeouts, backoff and ISR expansion. */
const HEAL_MS = 60_000;

function generateKnobs(random: SeededRandom): Omit<Knobs, "compacted"> {
  const nodeCount = random.pick([1, 3, 3, 3, 3, 5]);
  const uncleanElections = nodeCount > 1 && random.chance(0.1);
  // With two replicas, one is the sole ISR member as soon as the other is down.
  const flushMessages = !uncleanElections && random.chance(0.1) ? random.pick([2, 10, 1000, 1000]) : 1;
  const replicationFactor = nodeCount === 1 ? 1 : uncleanElections ? 2 : random.pick([1, 2, 3, 3, 3, 3]);
  const small = random.chance(0.5);
  return {
    nodeCount,
    partitionCount: random.pick([1, 1, 2, 4]),
    replicationFactor,
    minInsyncReplicas: uncleanElections ? 1 : Math.min(replicationFactor, random.pick([1, 2, 2, 2, 3])),
    uncleanElections,
    flushMessages,
    segmentBytes: small ? random.pick([SEGMENT_BYTES_MIN, 4 * KIB]) : random.pick([64 * KIB, MIB]),
    journalFileBytes: small ? random.pick([32, 64, 128]) * KIB : 256 * KIB,
    raftJournalFileBytes: small ? random.pick([16, 64]) * KIB : 256 * KIB,
    journalReadyFilesMax: random.pick([1, 1, 2]),
    journalPendingBytesMax: random.pick([32 * KIB, 128 * MIB, 128 * MIB, 128 * MIB]),
    checkpointBytes: small ? random.pick([8, 32]) * KIB : random.pick([256 * KIB, 256 * MIB]),
    checkpointIntervalMs: random.pick([700, 5000, 60_000]),
    requestBytesMax: random.pick([64 * KIB, MIB, 100 * MIB]),
    clientBufferBytesMax: random.pick([2 * KIB, MIB, MIB]),
    replicaLagTimeMsMax: random.pick([500, 2000, 10_000]),
    brokerSessionTimeoutMs: random.pick([500, 1000, 3000]),
    leaderImbalanceCheckIntervalMs: random.pick([0, 0, 300, 2000]),
    offsetsTopicPartitionCount: random.pick([1, 2, 4]),
    rackCount: random.pick([0, 0, 2, 3]),
    retention: mayLoseRecords({ uncleanElections, flushMessages }) ? KEEP_ALL : generateRetention(random),
    network: generateNetwork(random),
    disk: generateDisk(random),
    clockSkewPpm: Array.from({ length: nodeCount }, () => (random.chance(0.3) ? between(random, -500, 500) : 0)),
  };
}

/**
 * Returns the journal file size that a client's largest batch needs. A replication message is larger than one batch
 * only up to a quarter of the file size.
 */
function journalBytesFor(client: ClientPlan): number {
  return Math.ceil((BATCHES_PER_FILE * largestBatch(client)) / KIB) * KIB;
}

function largestBatch(client: ClientPlan): number {
  if (client.kind === "producer") return client.batchRecords * (client.valueBytes + RECORD_OVERHEAD_BYTES);
  return client.kind === "transactions" ? client.recordsMax * (client.valueBytes + RECORD_OVERHEAD_BYTES) : 0;
}

/**
 * A log rolls at most one segment per sync. A lagging replica must absorb more per sync than producers write, or it
 * never catches up.
 */
function batchesPerSegment(clients: readonly ClientPlan[], { syncMs, syncJitterMs }: Knobs["disk"]): number {
  return Math.ceil((2 * requestsPerS(clients) * (syncMs + syncJitterMs / 2)) / 1000);
}

/** A batch that exceeds the segment size is rejected. One table record fits in this size. */
const SEGMENT_BYTES_MIN = 256;

const BATCHES_PER_FILE = 2;
/** Overhead of a batch with one record. */
const RECORD_OVERHEAD_BYTES = 100;

/** Disables retention, so that records lost in an unclean election or a crash are not mistaken for deleted ones. */
const KEEP_ALL: Knobs["retention"] = { ageMs: -1, sizeBytes: -1, checkIntervalMs: 700 };

/** Most runs retain all records, which leaves more to compare at the end. */
function generateRetention(random: SeededRandom): Knobs["retention"] {
  const checkIntervalMs = random.pick([100, 700]);
  if (random.chance(0.7)) return { ageMs: random.pick([-1, DAY_MS]), sizeBytes: -1, checkIntervalMs };
  return { ageMs: random.pick([-1, 300, 2000]), sizeBytes: random.pick([-1, 0, 400, 10 * KIB]), checkIntervalMs };
}

function generateNetwork(random: SeededRandom): Knobs["network"] {
  const latencyMs = random.pick([0.05, 0.2, 1, 5]);
  return {
    latencyMs,
    jitterMs: latencyMs * random.pick([0.1, 1, 5]),
    // Each fragment is an event, so only a few runs use tiny fragments.
    fragmentBytesMax: random.chance(0.03) ? random.pick([1, 20]) : random.pick([0, 0, 0, 300, 1400]),
  };
}

function generateDisk(random: SeededRandom): Knobs["disk"] {
  const syncMs = random.pick([0.05, 0.5, 4]);
  return { syncMs, syncJitterMs: syncMs * random.pick([0.1, 1, 10]) };
}

function generateClients(
  random: SeededRandom,
  knobs: Pick<Knobs, "nodeCount" | "uncleanElections" | "flushMessages">,
): ClientPlan[] {
  const clients: ClientPlan[] = [];
  const producers = random.pick([1, 1, 2, 3]);
  for (let index = 0; index < producers; index++) {
    const acks = random.pick([-1, -1, -1, 1, 0] as const);
    clients.push({
      kind: "producer",
      acks,
      idempotent: acks === -1 && random.chance(0.7),
      batchRecords: random.pick([1, 1, 5, 50]),
      recordsPerS: random.pick([4, 10, 40]),
      inFlightMax: random.pick([1, 5]),
      valueBytes: random.pick([0, 50, 300, 1500]),
      lifeMs: random.pick([0, 0, 0, 500, 2000]),
    });
  }
  const consumers = random.pick([0, 1, 1, 2]);
  for (let index = 0; index < consumers; index++) {
    clients.push({
      kind: "consumer",
      maxWaitMs: random.pick([0, 100, 500]),
      fetchBytesMax: random.pick([1, 4 * KIB, MIB]),
      from: random.pick([null, null, null, 0, 100_000]),
      // Group members and other consumers cover validation with OffsetForLeaderEpoch.
      ...(knobs.uncleanElections && index === 0 && { validatesByFetch: true }),
    });
  }
  if (random.chance(0.5)) clients.push(generateGroup(random));
  if (random.chance(0.3))
    clients.push({ ...generateAdmin(random), ...(mayLoseRecords(knobs) && { deletesRecords: false }) });
  if (knobs.nodeCount > 1 && !mayLoseRecords(knobs) && random.chance(0.3))
    clients.push({ kind: "mover", intervalMs: random.pick([200, 700, 2500]) });
  return clients;
}

/** Half of all runs have transactional producers and read_committed consumers. */
function withTransactions(clients: readonly ClientPlan[], seed: number): ClientPlan[] {
  const random = new SeededRandom(Math.imul(seed, 0x85ebca6b));
  if (random.chance(0.5)) return [...clients];
  const readers = clients.map((client) => {
    const isReader = client.kind === "consumer" || client.kind === "group";
    return isReader && random.chance(0.7) ? { ...client, readCommitted: true } : client;
  });
  return [...readers, ...Array.from({ length: random.pick([1, 1, 2]) }, () => generateTransactions(random))];
}

/** 40% of all groups use the consumer protocol, and another 30% mix both protocols. */
function withConsumerProtocol(clients: readonly ClientPlan[], seed: number): ClientPlan[] {
  const random = new SeededRandom(Math.imul(seed, 0xc2b2ae35));
  return clients.map((client) => {
    if (client.kind !== "group") return client;
    if (random.chance(0.4)) return { ...client, protocol: "consumer" };
    if (random.chance(0.5)) return client;
    // Members switch protocols only when they restart.
    return { ...client, protocol: "mixed", churnMs: client.churnMs || 300 };
  });
}

function generateTransactions(random: SeededRandom): ClientPlan {
  return {
    kind: "transactions",
    transactionVersion: random.pick([1, 2]),
    timeoutMs: random.pick([500, 3000]),
    requestTimeoutMs: random.pick([300, 2000]),
    recordsMax: random.pick([1, 5]),
    pauseMs: random.pick([5, 20, 100]),
    abortPercent: random.pick([0, 20, 60]),
    valueBytes: random.pick([0, 50, 300]),
    commitsOffsets: random.chance(0.6),
    troublePercent: random.pick([0, 2, 10]),
  };
}

function generateAdmin(random: SeededRandom): AdminPlan {
  return { kind: "admin", intervalMs: random.pick([30, 300, 1500]), deletesRecords: random.chance(0.4) };
}

function generateGroup(random: SeededRandom): ClientPlan {
  return {
    kind: "group",
    members: random.pick([1, 2, 3]),
    sessionTimeoutMs: random.pick([1500, 6000]),
    commitIntervalMs: random.pick([50, 500]),
    churnMs: random.pick([0, 0, 700, 3000]),
    staticMembers: random.chance(0.3),
  };
}
