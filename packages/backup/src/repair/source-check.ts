/**
 * An object that cannot be read is lost only if the store that should have it is there. A missing mount looks like an
 * empty directory, so a backup from which records are borrowed must show a restore point.
 */
import type { MetadataImage } from "@chronik/broker/internal";
import type { Task } from "@chronik/wal/internal";
import { type Bucket, dataKey, sourceOfObject } from "../bucket/bucket.ts";
import { hasPoints } from "../bucket/catalog.ts";
import type { Span } from "../bucket/chain.ts";
import { isUnreadable } from "../bucket/segment.ts";
import { type BackupError, hasCode, rejected } from "../error.ts";
import { notesOf } from "../ownership/notes.ts";
import { borrowedSources } from "../ownership/sources.ts";
import { COMMAND_RETRY_MS } from "../settings.ts";
import { attempt } from "../task-errors.ts";

/** Decides for one repair whether what other backups do not deliver counts as lost. */
export class SourceCheck {
  readonly #bucket: Bucket;
  readonly #givenUp: ReadonlySet<string>;
  /** The backups that were given up and whose requests fail. */
  readonly #failing = new Set<string>();

  /** @param lostBackups The URLs of the backups that the operator has given up. */
  constructor(bucket: Bucket, lostBackups: readonly string[]) {
    this.#bucket = bucket;
    this.#givenUp = new Set(lostBackups.map(withoutParameters));
  }

  /** Returns false if the span's backup was given up, and its requests fail. Throws if one fails that was not. */
  *canRead(span: Span): Task<boolean> {
    const { object } = span;
    const source = sourceOfObject(object);
    if (source === null) return true;
    if (this.#failing.has(source)) return false;
    if (isUnreadable(span)) return true;
    const home = this.#bucket.homeOf(object);
    const isGivenUp = this.#isGivenUp(source);
    const probed = isGivenUp ? home.withRetries({ limitMs: COMMAND_RETRY_MS }) : home;
    const result = yield* attempt(probed.get(dataKey(object), { position: 0, size: 1 }, () => true));
    if (!hasCode(result, "STORE_FAILED")) return true;
    if (!isGivenUp) throw this.#unreachable(`cannot read the backup at ${source} (${result.message})`);
    this.#failing.add(source);
    return false;
  }

  /** Call this after the span could not be read. Throws unless its backup is there, or was given up. */
  *requirePresent({ object }: Span): Task {
    const source = sourceOfObject(object);
    if (source === null || this.#isGivenUp(source) || (yield* hasPoints(this.#bucket.homeOf(object)))) return;
    throw this.#unreachable(`finds no backup at ${source}`);
  }

  #isGivenUp(source: string): boolean {
    return this.#givenUp.has(withoutParameters(source));
  }

  #unreachable(problem: string): BackupError {
    const advice =
      "make it reachable there; only if it is lost for good, repeat the repair with --give-up and that URL";
    return rejected(`it ${problem}; ${advice}`);
  }
}

/** Throws unless each URL names a backup from which the cluster borrows. */
export function requireBorrowed(urls: readonly string[], image: MetadataImage, clusterId: string): void {
  // The notes outlast the borrowing, which the repair of another partition may just have ended.
  const noted = [...notesOf(image, "source").keys()].map(withoutParameters);
  const unnoted = urls.map(withoutParameters).filter((url) => !noted.includes(url));
  if (unnoted.length === 0) return;
  const sources = new Set([...noted, ...[...borrowedSources(image, clusterId).keys()].map(withoutParameters)]);
  const unknown = unnoted.find((url) => !sources.has(url));
  if (unknown === undefined) return;
  const advice =
    sources.size === 0 ? "it borrows from none, so omit --give-up" : `--give-up accepts ${[...sources].join(", ")}`;
  throw rejected(`the cluster does not borrow from a backup at ${unknown}; ${advice}`);
}

function withoutParameters(url: string): string {
  return url.split("?")[0]!.replace(/\/$/, "");
}
