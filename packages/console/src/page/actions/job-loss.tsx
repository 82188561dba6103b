import type { ComponentChildren } from "preact";
import { useRef } from "preact/hooks";
import type { JobLoss } from "../../api.ts";
import { asRequestError, requestJson } from "../request.ts";
import { visible } from "../text.ts";
import { usePresent } from "./present.ts";

interface JobLossCheck {
  /** The action must not be confirmed until this is true. */
  readonly isKnown: boolean;
  readonly notice: ComponentChildren;
  /** @throws Error if the action would now lose other jobs than the notice has shown. */
  readonly recheck: () => Promise<void>;
}

/** Warns of the jobs that an action would lose. A failure is shown as a warning, and does not prevent the action. */
export function useJobLoss(path: string): JobLossCheck {
  const { value: warnings, recheck } = usePresent<readonly string[]>(() =>
    requestJson<JobLoss>(path).then(
      (loss) => loss.warnings.map((sentence) => `${sentence}.`),
      (error) => [`cannot check for unfinished jobs. ${asRequestError(error).message}`],
    ),
  );
  const hasAskedAgain = useRef(false);
  const findChange = (shown: readonly string[], present: readonly string[]) => {
    // The counts of a busy queue differ at every attempt, so they interrupt the action only once.
    const essence = (text: string) => (hasAskedAgain.current ? text.replace(/\d+/g, "") : text);
    if (present.every((each) => shown.map(essence).includes(essence(each)))) return null;
    hasAskedAgain.current = true;
    return "The warning about unfinished jobs has changed.";
  };
  const lines = warnings?.map((sentence) => `Warning: ${visible(sentence)}`) ?? ["Checking for unfinished jobs…"];
  const notice = lines.map((line) => (
    <p key={line} role="status">
      {line}
    </p>
  ));
  return { isKnown: warnings !== undefined, notice, recheck: () => recheck(findChange) };
}
