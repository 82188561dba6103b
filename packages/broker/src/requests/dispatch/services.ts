import type { NodeId } from "@chronik/raft-core";
import type { BrokerOptions } from "../../config/index.ts";
import type {
  CommandResult,
  LiveConfig,
  MetadataCommand,
  MetadataImage,
  MetadataRules,
  TopicCreator,
} from "../../metadata/index.ts";
import type { BrokerPorts } from "../../ports.ts";

/** The services that all subsystems share. A subsystem extends them with its own state. */
export interface Services {
  readonly options: BrokerOptions;
  /** The settings that can change at runtime. */
  readonly config: LiveConfig;
  readonly ports: BrokerPorts;
  readonly topics: TopicCreator;
  /** Whether the node has a backup service, which tiered topics need. Default: false. */
  readonly hasBackup?: boolean;
  /** The rules for applying commands, used to validate one without proposing it. */
  readonly metadataRules: MetadataRules;
  /** The latest metadata that this node has applied. */
  image(): MetadataImage;
  /** Calls back after every change of {@link image}, until the returned function is called. */
  onImage(listener: () => void): () => void;
  /** Calls back once {@link image} has every change that was committed before, or with false if no quorum responds. */
  readonly syncMetadata: (done: (isCurrent: boolean) => void) => void;
  /**
   * Returns the node to which clients should send admin requests: the known leader of the metadata log. Without a
   * leader it is this node, which accepts them and waits for one, because some clients fail if no controller is named.
   */
  controllerId(): NodeId;
  /** Whether this node knows no controller, or is fenced, as it is until it has caught up. */
  mayBeOutdated(): boolean;
  /** Proposes a command to the metadata log. Calls `done` when it is applied locally, or with REQUEST_TIMED_OUT. */
  propose(command: MetadataCommand, options: { timeoutMs: number }, done: (result: CommandResult) => void): void;
}
