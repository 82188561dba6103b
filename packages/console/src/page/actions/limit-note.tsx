import { useContext } from "preact/hooks";
import { SessionContext } from "../session.ts";

/** Explains why the page offers no actions. */
export function LimitNote() {
  const { writeLimit } = useContext(SessionContext)!;
  return writeLimit && <p class="limit-note muted">{writeLimit.reason}</p>;
}
