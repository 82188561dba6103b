/** The ports of a node that is ready. */
export interface NodePorts {
  /** The addresses for clients, as comma-separated `host:port`. */
  readonly bootstrapServers: string;
  /** The port of each client listener, by name. */
  readonly listeners: Readonly<Record<string, number>>;
  /** The port of the controller listener. */
  readonly peers: number;
  /** Null if the admin listener is disabled. */
  readonly admin: number | null;
  /** Absent if the schema registry is off. */
  readonly schemaRegistryUrl?: string;
}

/** Sent to the parent process over the IPC channel, if there is one. */
export interface ReadyMessage extends NodePorts {
  readonly kind: "ready";
  /** The URL of the admin listener and the console, or null if it is disabled. */
  readonly adminUrl: string | null;
}
