import type { BrokerOptions } from "../config/index.ts";
import type { BrokerErrorCode } from "../errors.ts";
import type { Finding } from "../finding.ts";
import type { ImageDelta, LiveConfig, MetadataImage } from "../metadata/index.ts";
import type { PeerHandler } from "../peers/index.ts";
import type { BrokerPorts } from "../ports.ts";
import type { AddHandlers } from "../security/index.ts";
import type { Lifetime } from "./lifetime.ts";

/** What exists before any subsystem does. */
export interface NodeContext {
  /** The clock is the machine's. `Services.ports` has the cluster's. */
  readonly ports: BrokerPorts;
  readonly options: BrokerOptions;
  /** The settings that can change at runtime. */
  readonly config: LiveConfig;
  /** Stops the node after a fatal error. */
  readonly onFailure: (code: BrokerErrorCode, error: Error) => void;
}

export interface MetadataChange {
  readonly before: MetadataImage;
  readonly after: MetadataImage;
  readonly delta: ImageDelta;
}

/**
 * Everything that the node needs from one subsystem. A `subsystem.ts` returns it, together with the components that
 * other subsystems use.
 */
export interface Subsystem {
  /** Adds the handlers of client requests. Called once, after all subsystems have been created. */
  addHandlers?(add: AddHandlers): void;
  readonly peerHandlers?: readonly PeerHandler[];
  /** Called for every new metadata image, also before the node is registered. */
  onMetadata?(change: MetadataChange): void;
  /** Returns the subsystem's part of `chronik status`. */
  findings?(): Iterable<Finding>;
  /** From the recovery of the storage until the node stops. */
  whileOpen?(lifetime: Lifetime): void;
  /** From when the node is registered and its replicas have taken their roles, until it stops. */
  whileRegistered?(lifetime: Lifetime): void;
  /** From when the node accepts clients, until its shutdown begins. */
  whileServing?(lifetime: Lifetime): void;
  /**
   * Each time that the node leads the metadata log and has applied all earlier entries, until it loses that role. The
   * feature level is at least `LEVELS.oldest`. The node may not be registered yet, and a successor may already exist.
   */
  whileController?(lifetime: Lifetime): void;
}
