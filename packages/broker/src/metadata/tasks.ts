/** The operations of `Metadata` that a task waits for. */
import { type Step, type Task, wait, waitAtMost } from "@chronik/wal/internal";
import type { CommandResult, MetadataCommand } from "./command.ts";
import type { MetadataImage } from "./image.ts";
import type { Metadata, ProposalDone, ProposalOptions } from "./ports.ts";

/**
 * Proposes a command and returns its result. Canceling the task does not withdraw the proposal.
 *
 * @param onResult Receives the result first, even if the task has been canceled in the meantime.
 */
export function propose(
  metadata: Pick<Metadata, "propose">,
  command: MetadataCommand,
  options: ProposalOptions,
  onResult?: ProposalDone,
): Task<CommandResult> {
  return wait((done) =>
    metadata.propose(command, options, (result) => {
      onResult?.(result);
      done(result);
    }),
  );
}

/**
 * Waits until the image satisfies a condition, which it may already do. Returns false if the timeout ends the wait.
 *
 * @param timeoutMs Default: no timeout.
 */
export function waitForImage(
  metadata: Pick<Metadata, "image" | "onChange">,
  condition: (image: MetadataImage) => boolean,
  timeoutMs?: number,
): Task<boolean> {
  const step: Step<boolean> = (done) => {
    if (condition(metadata.image)) return done(true);
    const unsubscribe = metadata.onChange((_, after) => {
      if (!condition(after)) return;
      unsubscribe();
      done(true);
    });
    return unsubscribe;
  };
  return timeoutMs === undefined ? wait(step) : waitAtMost(timeoutMs, false, step);
}
