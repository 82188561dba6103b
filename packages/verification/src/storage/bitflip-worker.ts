/* The worker that flips the bits that its parent requests. */
export { runBits as default } from "./bitflip-run.ts";
