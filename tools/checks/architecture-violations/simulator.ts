// Deliberate violations: imports the simulator's test code, bypassing its entry points, and the verification package.
import "../../../packages/simulator/src/network/testing/test-process.ts";
import "../../../packages/verification/src/history/operation.ts";
