import { setFlagsFromString } from "node:v8";

/** How much the heap may grow before the next full collection, as a percentage of the live size. */
const HEAP_GROWING_PERCENT = 500;

/**
 * Makes V8 collect garbage less often, at the cost of some tens of megabytes.
 *
 * A node's heap is small, and V8 counts request buffers against the heap's growth limit. With requests of several
 * megabytes it would run about fifteen full collections per second, which takes a fifth of a busy leader's CPU time.
 */
export function reduceGcFrequency(): void {
  setFlagsFromString(`--heap-growing-percent=${HEAP_GROWING_PERCENT}`);
}

/** Bytes of bytecode that a function executes between two checks for optimization. V8's default is 67,584. */
const INTERRUPT_BUDGET = 8000;

/**
 * Makes Node.js 20 optimize functions sooner. A request passes through hundreds of short functions, which would
 * otherwise stay unoptimized for tens of thousands of requests. Later versions lack the flag.
 */
export function optimizeSooner(): void {
  if (process.versions.node.startsWith("20.")) setFlagsFromString(`--interrupt-budget=${INTERRUPT_BUDGET}`);
}
