/** A check without inputs proves nothing, so it fails, unless the faults are known to have left it without any. */
import { AsyncLocalStorage } from "node:async_hooks";

const allowance = new AsyncLocalStorage<true>();
let allowanceCount = 0;

export class NoInputsError extends Error {
  constructor() {
    super(
      "there are no inputs to check. If they are records, give the topic an input; if they are accepted requests or " +
        "their rows, look at the statuses of the requests",
    );
  }
}

export function areEmptyInputsAllowed(): boolean {
  return allowance.getStore() === true;
}

/** Runs a check in which the ready-made checks accept an empty list of inputs. */
export async function allowingEmptyInputs<Result>(check: () => Result): Promise<Awaited<Result>> {
  allowanceCount++;
  try {
    return await allowance.run(true, check);
  } finally {
    // An enabled storage slows down every promise.
    if (--allowanceCount === 0) allowance.disable();
  }
}
