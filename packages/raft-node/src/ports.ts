import type { LogWrite, Message, RaftLog, Random } from "@chronik/raft-core";

/** What a node runs on: a directory and TCP, or the memory of a test cluster. */
export interface Ports {
  readonly storage: Storage;
  readonly network: Network;
  readonly random: Random;
}

export interface Storage {
  /** Describes the storage in messages. */
  readonly location: string;
  /**
   * The node's id in the Raft group. It is drawn at random when the storage is created, so a node that returns with an
   * empty disk is not a member of the group, and cannot be mistaken for the voter that it was.
   */
  readonly storageId: number;
  /** Identifies this start of the node, and is higher than at every earlier one. */
  readonly session: number;
  /** Until a node has joined a group, it is the one that the node would create. */
  readonly group: Group;
  /** Stores the group durably. */
  join(group: Group): void;
  readonly notes: StateNotes;
  /** Replaces the notes durably. */
  setNotes(notes: StateNotes): void;
  readonly log: RaftLog;
  readonly files: Files;
  /** False if it was deleted. Writes to its open files would still succeed, and be lost. */
  exists(): boolean;
  /** While a write to the log is pending: whether it waits for free space, and not for the device. */
  lacksSpace(): boolean;
  close(): Promise<void>;
}

/** What a node remembers about its state machine between starts. */
export interface StateNotes {
  /** Identifies the last restore that has finished. See `stored-state.ts`. */
  readonly restoreId?: string | undefined;
  /** Says how the state differed from that of the other nodes, until a comparison has shown that it no longer does. */
  readonly divergence?: string | undefined;
}

export interface Group {
  /** The storage id of the node that created the group. */
  readonly id: number;
  /** The index of a configuration that included this node. A later committed one without it means its removal. */
  readonly joinedAtIndex: number;
}

/** The snapshot files. When the storage is opened, it holds only the one that the log refers to. */
export interface Files {
  create(name: string): Promise<FileWriter>;
  /** Returns fewer bytes only at the end of the file. */
  read(name: string, position: number, sizeBytes: number): Promise<Buffer>;
  remove(name: string): Promise<void>;
  freeBytes(): Promise<number>;
}

export interface FileWriter {
  /** Appends the bytes. They may be reused once the promise has settled. */
  write(bytes: Uint8Array): Promise<void>;
  /** Makes the file durable, and closes it. */
  finish(): Promise<void>;
  /** Closes and removes the file. */
  discard(): Promise<void>;
}

export interface Network {
  /** Bytes of Raft messages sent so far. */
  readonly bytesSent: number;
  /** Starts delivering to the handlers. */
  attach(handlers: NetworkHandlers): void;
  /** Sets the addresses, by storage id, of the nodes with which Raft messages are exchanged. */
  setPeers(peers: ReadonlyMap<number, string>): void;
  isConnected(storageId: number): boolean;
  send(message: Message): void;
  /** Sends a request to any address. Rejects if there is no response within about an election timeout. */
  ask(address: string, request: unknown): Promise<unknown>;
  close(): Promise<void>;
}

export interface NetworkHandlers {
  onMessage(message: Message): void;
  /** Messages to the peer may have been lost. */
  onDisconnected(storageId: number): void;
  /** Returns the response. Both are JSON values. */
  onRequest(request: unknown): unknown;
}

/** Resolves once a write is durable. While a message loop uses the log, the write must be empty. */
export function appendDurably(log: RaftLog, write: LogWrite): Promise<void> {
  return new Promise((resolve, reject) => log.append(write, (error) => (error === null ? resolve() : reject(error))));
}
