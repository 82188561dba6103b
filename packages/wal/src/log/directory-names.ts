import type { Disk } from "../ports.ts";
import {
  isLegalName,
  logDirectoryName,
  type NamedDirectory,
  partitionDirectoryName,
  uniqueDirectoryName,
} from "./kafka-files.ts";

/**
 * Assigns directory names to logs. A log gets Kafka's `<topic>-<partition>` if possible. If that name is too long, is
 * taken, or collides on a case-insensitive disk, the log gets a unique name that is stored with it.
 */
export class DirectoryNames {
  readonly #ignoresCase: boolean;
  /** The number of logs with each Kafka-style name. */
  readonly #partitions = new Map<string, number>();
  readonly #taken = new Set<string>();

  constructor(ignoresCase: boolean) {
    this.#ignoresCase = ignoresCase;
  }

  /** Whether a log with this topic name and partition exists. */
  has({ topic, partition }: NamedDirectory): boolean {
    return this.#partitions.has(partitionDirectoryName(topic, partition));
  }

  /** Returns the `folderName` for a new log, or undefined if Kafka's name is available. */
  choose({ topic, partition }: NamedDirectory, stream: number): string | undefined {
    const name = partitionDirectoryName(topic, partition);
    return isLegalName(name) && !this.#taken.has(this.#key(name)) ? undefined : uniqueDirectoryName(name, stream);
  }

  add(log: NamedDirectory): void {
    const name = partitionDirectoryName(log.topic, log.partition);
    this.#partitions.set(name, (this.#partitions.get(name) ?? 0) + 1);
    this.#taken.add(this.#key(logDirectoryName(log)));
  }

  /** Forgets a deleted log, whose directory may still exist. */
  forget({ topic, partition }: NamedDirectory): void {
    const name = partitionDirectoryName(topic, partition);
    const count = this.#partitions.get(name) ?? 0;
    if (count > 1) this.#partitions.set(name, count - 1);
    else this.#partitions.delete(name);
  }

  /** Makes the name available to other logs. */
  release(name: string): void {
    this.#taken.delete(this.#key(name));
  }

  #key(name: string): string {
    return this.#ignoresCase ? name.toLowerCase() : name;
  }
}

/** Detects whether a directory is case-insensitive. It must contain an entry with the lowercase name `name`. */
export function ignoresCase(disk: Disk, directory: string, name: string): boolean {
  const other = name.toUpperCase();
  return disk.exists(`${directory}/${other}`) && !disk.list(directory).includes(other);
}
