export { type BundleOptions, bundle } from "./bundle.ts";
export { type BugCheckOptions, checkBugs, type Outcome } from "./check-bugs.ts";
export { detectBug } from "./detect-bug.ts";
export { type InjectedBug, injectBug } from "./inject-bug.ts";
export { WorkerPool, type WorkerPoolOptions } from "./worker-pool.ts";
