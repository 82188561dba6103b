import { useEffect, useState } from "preact/hooks";

export interface Present<T> {
  /** Undefined until it has been read. */
  readonly value: T | undefined;
  /** Why the first read failed. */
  readonly failure: string | undefined;
  /**
   * Reads the value again and shows it. Call this before the action is sent.
   *
   * @param findChange Returns a sentence if the viewer has to confirm again, or else null.
   * @throws Error if there is such a change, or if the value cannot be read.
   */
  readonly recheck: (findChange: (shown: T, present: T) => string | null) => Promise<void>;
}

/**
 * Reads what a confirmation describes when its dialog opens, and again when the viewer confirms. It is not polled,
 * because a text that changes just before the click would count as seen.
 */
export function usePresent<T>(read: () => Promise<T>): Present<T> {
  const [{ value, failure }, setState] = useState<{ value?: T; failure?: string }>({});
  useEffect(() => {
    read().then(
      (present) => setState({ value: present }),
      (error: Error) => setState({ failure: error.message }),
    );
  }, []);
  const recheck: Present<T>["recheck"] = async (findChange) => {
    const present = await read();
    setState({ value: present });
    const change = findChange(value!, present);
    if (change !== null) throw new Error(`${change} The action was not sent. Check the new effect, and confirm again.`);
  };
  return { value, failure, recheck };
}
