/**
 * Exclusive advisory locks. The only session would grant each of them to every connection, so their functions are
 * replaced. SQL reaches this module by asking whether a file exists, which works in any transaction.
 *
 * Other connections see only which locks are held after a whole query or transaction, and `pg_locks` omits them. A
 * query that must wait is canceled and repeated later, so a handler for `query_canceled` defeats the wait, and effects
 * that a rollback does not undo, such as `nextval()` and `PREPARE`, are repeated. A query that is in a transaction or a
 * cursor, has committed, or has released a lock cannot be repeated, and fails instead of waiting.
 */

export const LOCKS_DIRECTORY = "/locks";
/** The error message of a statement that must be repeated once a lock is free. */
export const MUST_WAIT = "waiting for an advisory lock";

const KEYS = { bigint: "$1::text", "int, int": "$1 || ',' || $2" };

function definition(name: string, types: string, result: "boolean" | "void", operation: string): string {
  const succeeds = `pg_stat_file('${LOCKS_DIRECTORY}/' || ${operation}, true) IS DISTINCT FROM NULL`;
  // `WHEN OTHERS` does not catch this error.
  const body =
    result === "boolean"
      ? `RETURN ${succeeds}`
      : `IF NOT ${succeeds} THEN RAISE query_canceled USING MESSAGE = '${MUST_WAIT}'; END IF`;
  // PostgreSQL calls a built-in function by its id, so replacing its body has no effect.
  // With the original's cost, the planner keeps the order of conditions, and thus which rows are locked.
  return `ALTER FUNCTION pg_catalog.${name}(${types}) RENAME TO original_${name};
    CREATE FUNCTION pg_catalog.${name}(${types}) RETURNS ${result} LANGUAGE plpgsql STRICT SECURITY DEFINER COST 1
      AS $$ BEGIN ${body}; END $$;`;
}

export const LOCK_FUNCTIONS: string = [
  ...Object.entries(KEYS).flatMap(([types, key]) => [
    definition("pg_advisory_lock", types, "void", `'lock ' || ${key}`),
    definition("pg_try_advisory_lock", types, "boolean", `'lock ' || ${key}`),
    definition("pg_advisory_unlock", types, "boolean", `'unlock ' || ${key}`),
    // No other connection runs before the transaction ends, so these need only test the lock.
    definition("pg_advisory_xact_lock", types, "void", `'test ' || ${key}`),
    definition("pg_try_advisory_xact_lock", types, "boolean", `'test ' || ${key}`),
  ]),
  definition("pg_advisory_unlock_all", "", "void", "'clear'"),
].join("\n");

export type LockCounts = ReadonlyMap<string, number>;

export class AdvisoryLocks<Holder> {
  /** The key of the last operation that failed. */
  deniedKey = "";
  readonly #locks = new Map<string, { readonly holder: Holder; count: number }>();

  holderOf(key: string | null): Holder | undefined {
    return key === null ? undefined : this.#locks.get(key)?.holder;
  }

  /** Returns how many times the holder has taken each of its locks. */
  countsOf(holder: Holder): LockCounts {
    return new Map([...this.#locks].flatMap(([key, lock]) => (lock.holder === holder ? [[key, lock.count]] : [])));
  }

  hasReleased(holder: Holder, before: LockCounts): boolean {
    const counts = this.countsOf(holder);
    return [...before].some(([key, count]) => (counts.get(key) ?? 0) < count);
  }

  /** Returns whether the operation succeeds. */
  execute(holder: Holder, operation: string): boolean {
    const [verb, key = ""] = operation.split(" ");
    const lock = this.#locks.get(key) ?? { holder, count: 0 };
    if (lock.holder !== holder || (verb === "unlock" && lock.count === 0)) {
      this.deniedKey = key;
      return false;
    }
    if (verb === "clear") this.clear(holder);
    if (verb === "lock" && lock.count++ === 0) this.#locks.set(key, lock);
    if (verb === "unlock" && --lock.count === 0) this.#locks.delete(key);
    return true;
  }

  /** Releases the holder's locks. @param kept Those that it keeps, from {@link countsOf}. */
  clear(holder: Holder, kept?: LockCounts): void {
    for (const [key, lock] of this.#locks) {
      if (lock.holder !== holder) continue;
      lock.count = kept?.get(key) ?? 0;
      if (lock.count === 0) this.#locks.delete(key);
    }
  }
}
