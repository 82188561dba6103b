/** Released names that remain available as aliases. */

export {
  /** @deprecated Use `INITIAL_VOTERS_WAIT_MS`. */ INITIAL_VOTERS_WAIT_MS as FOUNDERS_WAIT_MS,
} from "../controller/quorum/cluster-bootstrap.ts";
