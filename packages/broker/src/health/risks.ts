/**
 * The notes about a choice that weakens the guarantees, or about a backup that has been turned off.
 * A running node and `chronik config check` both apply these rules. None is a problem, because each may be intended.
 */
import { ACCEPTED_RISKS, ACCEPTED_RISKS_CONFIG, type SettingRisk, splitList } from "../config/index.ts";
import { command, createFinding, type Finding } from "../finding.ts";
import {
  ALL_NODES,
  countMachines,
  isCordoned,
  type MetadataImage,
  REPLICATION_FACTOR_STANDARD,
  type TopicImage,
} from "../metadata/index.ts";
import { checkHosts, checkSettings, type HostedNode, type Risk, type RiskOptions } from "./setting-risks.ts";
import { TopicRisks } from "./topic-risks.ts";

export interface RiskInputs {
  readonly options: RiskOptions;
  /** Empty for a node that has not run yet. */
  readonly image: MetadataImage;
  /** The nodes of the cluster, as far as they are known. */
  readonly nodes: readonly HostedNode[];
  /** Number of further machines of which only the existence is known. Default: 0. */
  readonly otherMachines?: number;
  /** The cluster's latest restore point if this node has no backup, and otherwise null. */
  readonly abandonedPoint: { readonly round: number; readonly timeMs: number } | null;
  /** Whether a note may name a topic. */
  readonly mayDescribe: (topic: string) => boolean;
}

/** One application of the rules. Add all topics, and then take the findings. */
export class RiskCheck {
  readonly #inputs: RiskInputs;
  readonly #isReplicated: boolean;
  /** With fewer machines, more copies add no safety, and requiring two would stop writes at the first failure. */
  readonly #hasMachines: boolean;
  readonly #topics: TopicRisks;

  constructor(inputs: RiskInputs) {
    const { options, image, nodes, otherMachines = 0, mayDescribe } = inputs;
    const machines = countMachines(nodes.filter(({ nodeId }) => !isCordoned(image, nodeId))) + otherMachines;
    this.#inputs = inputs;
    this.#isReplicated = nodes.length + otherMachines >= REPLICATION_FACTOR_STANDARD;
    this.#hasMachines = machines >= REPLICATION_FACTOR_STANDARD;
    this.#topics = new TopicRisks(image, options, mayDescribe);
  }

  add(topic: TopicImage): void {
    if (this.#isReplicated) this.#topics.add(topic);
  }

  *findings(): Iterable<Finding> {
    const { options, image, nodes, otherMachines = 0, abandonedPoint } = this.#inputs;
    const accepted = acceptedRisks(options, image);
    if (abandonedPoint !== null) yield* checkBackupOff(abandonedPoint, accepted);
    if (!this.#isReplicated) return;
    const risks: Risk[] = [
      ...(otherMachines === 0 ? checkHosts(nodes) : []),
      ...checkSettings(options, image),
      ...this.#topics.risks(),
    ];
    for (const { kind, advice, ...fields } of risks) {
      if (accepted.includes(kind) || (NEED_MACHINES.includes(kind) && !this.#hasMachines)) continue;
      const unless = `unless that is intended (${ACCEPTED_RISKS}=${kind})`;
      yield createFinding(kind, { ...fields, advice: `${unless}, ${advice}` });
    }
  }
}

const NEED_MACHINES: readonly SettingRisk[] = ["unsafeMinIsr", "unsafeReplication"];

/** Keeps entries that this version does not know, so that a suggested command does not drop them. */
function acceptedRisks({ nodeId, nodeConfigs }: RiskOptions, image: MetadataImage): readonly string[] {
  const dynamic = (node: number) => image.nodeConfigs.get(node)?.get(ACCEPTED_RISKS);
  const configured = nodeConfigs.get(ACCEPTED_RISKS)?.value ?? ACCEPTED_RISKS_CONFIG.default;
  return splitList(dynamic(nodeId) ?? dynamic(ALL_NODES) ?? configured);
}

/** The acceptance names the restore point, so it lapses if the backup is turned on again. */
function* checkBackupOff(
  { round, timeMs }: NonNullable<RiskInputs["abandonedPoint"]>,
  accepted: readonly string[],
): Iterable<Finding> {
  const entry = `backupOff:${round}`;
  if (accepted.includes(entry)) return;
  const entries = [...accepted.filter((each) => !each.startsWith("backupOff:")), entry];
  const time = new Date(timeMs).toISOString();
  yield createFinding("backupOff", {
    isLocal: true,
    message: `the cluster has a backup, whose latest restore point is from ${time}, but remote.storage.url is not set`,
    advice: "set it again, and restart the node; or, once the backup is off on all nodes, confirm that it is intended",
    commands: [command("configs", "set", "--cluster", `${ACCEPTED_RISKS}=${entries.join()}`)],
  });
}
