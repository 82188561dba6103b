/** Charges work to an operation, and throws if the operation has exceeded its limit. */
export type Spend = (steps: number) => void;

export function createBudget(steps: number, createError: () => Error): Spend {
  let remaining = steps;
  return (spent) => {
    remaining -= spent;
    if (remaining < 0) throw createError();
  };
}
