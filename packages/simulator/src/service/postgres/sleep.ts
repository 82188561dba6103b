/** Replaces `pg_sleep` and its variants, so that they take simulated time. SQL reports it as it does a lock. */
import { LOCKS_DIRECTORY } from "./advisory-locks.ts";

/** The seconds to sleep, for each function. */
const SECONDS = {
  "pg_sleep(float8)": "$1",
  "pg_sleep_for(interval)": "extract(epoch FROM $1)",
  "pg_sleep_until(timestamptz)": "extract(epoch FROM $1) - extract(epoch FROM clock_timestamp())",
};
/** Longer than any run. */
const SLEEP_MS_MAX = 1e9;

export const SLEEP_FUNCTIONS: string = Object.entries(SECONDS)
  .map(([signature, seconds]) => {
    const ms = `ceil(least(greatest(nullif(${seconds}, 'NaN') * 1000, 0), ${SLEEP_MS_MAX}))`;
    return `ALTER FUNCTION pg_catalog.${signature} RENAME TO original_${signature.split("(")[0]};
      CREATE FUNCTION pg_catalog.${signature} RETURNS void LANGUAGE plpgsql STRICT SECURITY DEFINER COST 1
        AS $$ BEGIN PERFORM pg_stat_file('${LOCKS_DIRECTORY}/sleep ' || ${ms}, true); END $$;`;
  })
  .join("\n");

/** Returns null for any other operation. */
export function sleepMsOf(operation: string): number | null {
  const [verb, ms] = operation.split(" ");
  return verb === "sleep" ? Number(ms) : null;
}
