import type { DiskVolume } from "@chronik/wal";
import { sleep, type Task } from "@chronik/wal/internal";
import type { BrokerPorts } from "../ports.ts";

const CHECK_INTERVAL_MS = 10_000;
/** The warning ends only at this multiple of the threshold, so that usage around the threshold is logged once. */
const RECOVERY_FACTOR = 1.2;

const MESSAGES = {
  data: {
    low: "the disk is filling up: add space, lower the retention or move partitions to other nodes",
    enough: "the disk has enough free space again",
  },
  journal: {
    low: "the journal device is filling up: delete other files on it, enlarge it or change journal.dir",
    enough: "the journal device has enough free space again",
  },
} as const;

/** Returns the file system of a directory, or undefined if it cannot be determined. */
export function volumeOf({ disk }: Pick<BrokerPorts, "disk">, directory: string): DiskVolume | undefined {
  try {
    return disk.volume?.(directory);
  } catch {
    // Writers detect and log disk errors.
    return undefined;
  }
}

/** Returns Infinity if the size is unknown, which some file systems report as 0. */
export function volumeSizeOf(ports: Pick<BrokerPorts, "disk">, directory: string): number {
  return volumeOf(ports, directory)?.totalBytes || Number.POSITIVE_INFINITY;
}

/** Warns when the free space falls below a threshold, and again each time it has halved. */
export class DiskSpaceWarning {
  readonly #ports: Pick<BrokerPorts, "disk" | "logger">;
  readonly #directory: string;
  readonly #thresholdPercent: number;
  readonly #device: keyof typeof MESSAGES;
  /** The free space at the last warning. Null while there is enough. */
  #warnedPercent: number | null = null;

  /** @param thresholdPercent 0 disables the warning. */
  constructor(
    ports: Pick<BrokerPorts, "disk" | "logger">,
    directory: string,
    thresholdPercent: number,
    device: keyof typeof MESSAGES = "data",
  ) {
    this.#device = device;
    this.#ports = ports;
    this.#directory = directory;
    this.#thresholdPercent = thresholdPercent;
  }

  get isLow(): boolean {
    return this.#warnedPercent !== null;
  }

  *watch(): Task {
    if (this.#thresholdPercent === 0) return;
    for (;;) {
      const volume = volumeOf(this.#ports, this.#directory);
      if (volume !== undefined && volume.totalBytes > 0) this.#check(volume);
      yield* sleep(CHECK_INTERVAL_MS);
    }
  }

  #check({ usableBytes: freeBytes, totalBytes }: DiskVolume): void {
    const { logger } = this.#ports;
    const percent = (100 * freeBytes) / totalBytes;
    const fields = { directory: this.#directory, freeBytes, freePercent: Math.floor(10 * percent) / 10 };
    const warned = this.#warnedPercent;
    // Below 1%, the next message is that the disk is full.
    if (warned === null ? percent < this.#thresholdPercent : warned >= 1 && percent <= warned / 2) {
      this.#warnedPercent = percent;
      logger.warn(MESSAGES[this.#device].low, fields);
    } else if (warned !== null && percent >= this.#thresholdPercent * RECOVERY_FACTOR) {
      this.#warnedPercent = null;
      logger.info(MESSAGES[this.#device].enough, fields);
    }
  }
}
