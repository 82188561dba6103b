export { fork, mapTasks } from "./concurrency.ts";
export { Scope } from "./scope.ts";
export {
  nextTurn,
  type Pacer,
  paced,
  pacingPoint,
  runSync,
  type Step,
  sleep,
  type Task,
  type TaskTimers,
  wait,
} from "./task.ts";
export { TaskSlot } from "./task-slot.ts";
export { waitAtMost } from "./timeout.ts";
export { TurnBudget } from "./turn-budget.ts";
