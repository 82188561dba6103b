import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { JobLoss } from "../../api.ts";
import { asRequestError, requestJson } from "../request.ts";
import { visible } from "../text.ts";

/**
 * Fetches the warnings about the jobs that an action would lose. They are never cached, and the action must not be
 * confirmed until `isKnown`. A failure is shown as a warning, and does not prevent the action.
 */
export function useJobLoss(path: string): { readonly isKnown: boolean; readonly notice: ComponentChildren } {
  const [warnings, setWarnings] = useState<readonly string[]>();
  useEffect(() => {
    const abort = new AbortController();
    requestJson<JobLoss>(path, { signal: abort.signal }).then(
      (loss) => setWarnings(loss.warnings.map((sentence) => `${sentence}.`)),
      (error) =>
        abort.signal.aborted || setWarnings([`cannot check for unfinished jobs. ${asRequestError(error).message}`]),
    );
    return () => abort.abort();
  }, [path]);
  const lines = warnings?.map((sentence) => `Warning: ${visible(sentence)}`) ?? ["Checking for unfinished jobs…"];
  const notice = lines.map((line) => (
    <p key={line} role="status">
      {line}
    </p>
  ));
  return { isKnown: warnings !== undefined, notice };
}
