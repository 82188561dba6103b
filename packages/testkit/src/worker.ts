/** The main loop of a `WorkerPool` process: runs each task that the parent sends and replies with the result. */
export function serve<Task, Result>(runTask: (task: Task) => Result): void {
  // The terminal also sends SIGINT to the parent, which handles it.
  process.on("SIGINT", () => {});
  process.on("disconnect", () => process.exit());
  process.on("message", (task: Task) => {
    // If the send fails, the parent has exited.
    process.send!(runTask(task), undefined, undefined, (error: Error | null) => error && process.exit(1));
  });
}
