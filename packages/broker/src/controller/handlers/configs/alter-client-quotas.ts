import { alterClientQuotas, errorCodes, type ResponseInputOf } from "@chronik/kafka-protocol";
import type { AccessChange, CommandResult } from "../../../metadata/index.ts";
import { checkMirroredEntry } from "../../../metadata/index.ts";
import type { Services } from "../../../requests/index.ts";
import { type ElementOf, type Handler, handler } from "../../../requests/index.ts";
import { validateAlteration } from "./quota-alterations.ts";

type EntryResult = ElementOf<ResponseInputOf<typeof alterClientQuotas>["entries"]>;

/** The request carries no timeout. */
const TIMEOUT_MS = 30_000;
const SUCCESS: CommandResult = { error: errorCodes.NONE, message: null };
const NAMED_TWICE: CommandResult = {
  error: errorCodes.INVALID_REQUEST,
  message: "the request names this entity more than once; only the first entry is applied",
};

/**
 * AlterClientQuotas (key 49).
 *
 * Behavior: each entity is validated separately, and all valid changes are applied by one metadata log command. A
 * repeated entity is rejected after its first occurrence. An `ip` entity must be an address; host names are not
 * resolved.
 *
 * Version notes: v1 is flexible.
 */
export function alterClientQuotasHandler(services: Services): Handler<typeof alterClientQuotas> {
  return handler(alterClientQuotas, ({ entries, validateOnly }, _context, respond) => {
    const { access } = services.image();
    const changes: AccessChange[] = [];
    const entities = new Set<string>();
    const validated = entries.map((entry): CommandResult => {
      const alteration = validateAlteration(entry);
      if ("error" in alteration) return alteration;
      if (entities.has(alteration.entity)) return NAMED_TWICE;
      entities.add(alteration.entity);
      const changed = [...alteration.values].filter(([key, value]) => value !== (access.clientQuotas.get(key) ?? null));
      const violation = changed.map(([key]) => checkMirroredEntry(services.image(), "clientQuotas", key)).find(Boolean);
      if (violation) return violation;
      for (const [key, value] of changed) changes.push({ kind: "clientQuotas", key, value });
      return SUCCESS;
    });
    const finish = (result: CommandResult) => {
      const results = entries.map(({ entity }, index): EntryResult => {
        const { error, message } = validated[index] === SUCCESS ? result : validated[index]!;
        return { errorCode: error, errorMessage: message, entity };
      });
      respond({ entries: results });
    };
    if (validateOnly || changes.length === 0) finish(SUCCESS);
    else services.propose({ kind: "alterAccess", changes }, { timeoutMs: TIMEOUT_MS }, finish);
  });
}
