export { fork, mapTasks } from "./concurrency.ts";
export { Scope } from "./scope.ts";
export { nextTurn, type Pacer, paced, pacingPoint, runSync, sleep, type Task, type TaskTimers, wait } from "./task.ts";
export { TaskSlot } from "./task-slot.ts";
export { TurnBudget } from "./turn-budget.ts";
