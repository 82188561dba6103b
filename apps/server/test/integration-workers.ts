/** Number of integration test files that run in parallel. */
export const INTEGRATION_WORKERS = 3;
