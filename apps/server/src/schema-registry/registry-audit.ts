import type { Logger } from "@chronik/broker";
import { DenialLog } from "@chronik/broker/internal";
import { nodeClock } from "@chronik/common";
import type { WriteOutcome } from "@chronik/schema-registry";
import type { AuditedRequest } from "./calls.ts";

/** Keeps a line below the size at which log collectors split or truncate it. */
const CHANGES_PER_LINE = 10;

/**
 * Logs the registry's changes and denials like those of Kafka requests. It runs on the node's thread and knows of each
 * write before it is made, so a write is logged even if the registry's thread ends in the middle of it.
 */
export class RegistryAudit {
  readonly #logger: Logger;
  readonly #denials: DenialLog;
  readonly #writes = new Map<number, { readonly request: AuditedRequest; readonly changes: readonly string[] }>();

  constructor(logger: Logger) {
    this.#logger = logger;
    this.#denials = new DenialLog({ clock: nodeClock, logger });
  }

  logDenial(request: AuditedRequest, reason: string): void {
    const fields = { ...fieldsOf(request), reason };
    this.#denials.log(JSON.stringify(fields), () => fields);
  }

  beginWrite(id: number, request: AuditedRequest, changes: readonly string[]): void {
    this.#writes.set(id, { request, changes });
  }

  endWrite(id: number, outcome: WriteOutcome): void {
    const write = this.#writes.get(id);
    this.#writes.delete(id);
    if (write === undefined || outcome === "notStored") return;
    const parts = Math.ceil(write.changes.length / CHANGES_PER_LINE);
    for (let at = 0; at < parts; at++) {
      this.#logger.info("admin change", {
        ...fieldsOf(write.request),
        ...(parts > 1 && { part: `${at + 1}/${parts}` }),
        ...(outcome === "unknown" && { outcome }),
        changed: write.changes.slice(at * CHANGES_PER_LINE, (at + 1) * CHANGES_PER_LINE).join("; "),
      });
    }
  }

  /** Logs the writes in flight, whose outcome a thread that has ended cannot report. */
  abandonWrites(): void {
    for (const id of this.#writes.keys()) this.endWrite(id, "unknown");
  }
}

function fieldsOf({ principal, host, request }: AuditedRequest): Record<string, string> {
  return { principal, host, request: `schema registry ${request}` };
}
