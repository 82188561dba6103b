/**
 * A restore point is the committed state of the whole cluster at one instant. It is a text object: a checksum, a line
 * of JSON, and a line for each partition that has had records. A line is parsed only when it is needed.
 */
import { decodeBackupImage, type MetadataImage } from "@chronik/broker/internal";
import { crc32c } from "@chronik/crc32c";
import type { Task } from "@chronik/wal/internal";
import { rejected } from "../error.ts";
import { WHOLE_BYTES_MAX } from "../ports.ts";
import { type Bucket, dataKey, type Extent } from "./bucket.ts";
import { type Chain, decodeChain, emptyChain } from "./chain.ts";

/** Format 2 may refer to segments and to other backups. */
export const FORMATS = { packs: 1, segments: 2 } as const;
const CRC_BYTES = 9;

export interface PointHeader {
  readonly format: number;
  readonly clusterId: string;
  /** Later points refer to an object of an earlier round than this only if this point does. */
  readonly floor: number;
  /** Why the point is partial. Empty if it is complete. */
  readonly gaps: readonly string[];
  readonly metadata: Extent;
  /** See `BackupHost.topicDefaults`. */
  readonly topicDefaults: Readonly<Record<string, string>>;
  readonly hasSchemaRegistry: boolean;
  /** The names of the dynamic configurations of single nodes, which are not restored. Absent if there are none. */
  readonly nodeConfigNames?: readonly string[] | undefined;
  /** The points from which restored topics have borrowed records, each with the last round that needs them. */
  readonly pins?: Readonly<Record<string, number>>;
  /** The recent rounds whose point does not extend the one before it, as after a rollback of the cluster. */
  readonly restarts?: readonly number[];
  /** The first and the last round of the points that each take-over has left behind. They have another history. */
  readonly abandoned?: readonly RoundRange[];
  /**
   * Present if a node had an unconfirmed move (`ownership/moves.ts`): the first round written since then. A copy
   * of the cluster may have written the points from that round on.
   */
  readonly unconfirmedFrom?: number | undefined;
  /** When the controller that wrote the point began its rounds. See `ownership/conflicts.ts`. */
  readonly writerSinceMs?: number;
  /**
   * The deleted topics whose final point this is. It has all their records, and the complete state of the coordinators,
   * even if it is partial.
   */
  readonly deleted?: readonly DeletedTopic[];
  /**
   * Where records have left the points without a final point, as those of a discarded topic do. `rounds` has each round
   * after `since` whose point is the first without such a topic. Absent in points from before 0.5.
   */
  readonly removals?: { readonly since: number; readonly rounds: readonly number[] } | undefined;
  /** What a cluster that is restored from the point must know. Present if the cluster honors holds (`holds.ts`). */
  readonly lineage?:
    | {
        /** `remote.backup.retention.ms` */
        readonly retentionMs: number;
        /** By the location of each backup from which the cluster borrows, the round of the point there. */
        readonly sources: Readonly<Record<string, number>>;
        /** The locations of the backups from which the cluster descends. */
        readonly ancestors: readonly string[];
      }
    | undefined;
}

export type RoundRange = readonly [first: number, last: number];

export interface DeletedTopic {
  readonly topicId: string;
  readonly name: string;
  /** The time of the deletion. */
  readonly timeMs: number;
}

/** Encoded chains by {@link chainKey}. */
export type Lines = ReadonlyMap<string, string>;

export function chainKey({ topicId, partition }: { readonly topicId: string; readonly partition: number }): string {
  return `${topicId}/${partition}`;
}

export class Point {
  readonly header: PointHeader;
  readonly lines: Lines;
  readonly #chains = new Map<string, Chain>();

  constructor(header: PointHeader, lines: Lines) {
    this.header = header;
    this.lines = lines;
  }

  static *read(bucket: Bucket, object: string): Task<Point> {
    const { header, lines } = yield* readListing<PointHeader>(bucket, object);
    return new Point(header, lines);
  }

  chain(key: string): Chain {
    return this.#chains.getOrInsertComputed(key, () => {
      const line = this.lines.get(key);
      return line === undefined ? emptyChain(0) : decodeChain(line);
    });
  }

  *image(bucket: Bucket): Task<MetadataImage> {
    const bytes = yield* bucket.read(this.header.metadata);
    try {
      return decodeBackupImage(bytes);
    } catch (error) {
      throw rejected(`cannot read ${bucket.urlOf(dataKey(this.header.metadata.object))}: ${(error as Error).message}`);
    }
  }
}

/** Writes a point, or the chains that one node has changed. */
export function* writeListing(bucket: Bucket, object: string, header: object, lines: Lines): Task {
  const first = JSON.stringify({ format: FORMATS.packs, object, ...header });
  const rows = [first, ...Array.from(lines, ([key, line]) => `${key} ${line}`)];
  const body = new TextEncoder().encode(rows.join("\n"));
  if (CRC_BYTES + body.length > WHOLE_BYTES_MAX) throw rejected("the cluster has too many partitions for a backup");
  yield* bucket.put(dataKey(object), [new TextEncoder().encode(checksumLine(body)), body]);
}

export function* readListing<Header>(bucket: Bucket, object: string): Task<{ header: Header; lines: Lines }> {
  const decode = (bytes: Uint8Array) => new TextDecoder().decode(bytes);
  const isIntact = (bytes: Uint8Array) =>
    decode(bytes.subarray(0, CRC_BYTES)) === checksumLine(bytes.subarray(CRC_BYTES));
  const [first, ...rows] = decode((yield* bucket.get(dataKey(object), null, isIntact)).subarray(CRC_BYTES)).split("\n");
  const { format, object: own = object, ...header } = JSON.parse(first!) as { format: number; object?: string };
  if (format !== FORMATS.packs && format !== FORMATS.segments) {
    throw rejected(`${bucket.urlOf(dataKey(object))} has format ${format}; use a newer version of Chronik`);
  }
  // The checksum does not detect an intact object that was put back under the wrong name.
  if (own !== object) throw bucket.corrupt(dataKey(object), `it is a copy of ${dataKey(own)}`);
  const lines = new Map<string, string>();
  for (const row of rows) lines.set(row.slice(0, row.indexOf(" ")), row.slice(row.indexOf(" ") + 1));
  return { header: { format, ...header } as Header, lines };
}

function checksumLine(body: Uint8Array): string {
  return `${crc32c(body).toString(16).padStart(8, "0")}\n`;
}
