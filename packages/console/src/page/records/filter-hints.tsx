import type { Query } from "../address.ts";

/** Matches `a:b`, `a>1`, `a>=1`, `a!=1` and `a==1`. A name may contain these characters, so they are not rejected. */
const OTHER_OPERATOR = /^[^=]*([:<>][^=]*$|[<>!=]=)/;

/** Explains an empty result by a filter that seems to use an unsupported operator. */
export function FilterHints({ query: { header = "", field = "" } }: { query: Query }) {
  if (!OTHER_OPERATOR.test(header) && !OTHER_OPERATOR.test(field)) return null;
  return (
    <div class="hints" role="status">
      <p>
        Write header and JSON field filters as <code>name=value</code>. Other operators are not supported.
      </p>
    </div>
  );
}
