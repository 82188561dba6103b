/**
 * A group of resources that are stopped together. {@link start} registers each one with its cleanup as soon as it has
 * started, so a partial startup can always be undone.
 */
export class Lifetime {
  readonly #stops: (() => void | Promise<void>)[] = [];

  /** Starts a part and registers its cleanup. Registers nothing if `start` fails. */
  async start<Part>(start: () => Part | Promise<Part>, stop: (part: Part) => void | Promise<void>): Promise<Part> {
    const part = await start();
    this.#stops.push(() => stop(part));
    return part;
  }

  /**
   * Stops all parts in reverse order, even if some fail.
   *
   * @throws The first error.
   */
  async stop(): Promise<void> {
    const errors: unknown[] = [];
    for (let stop = this.#stops.pop(); stop !== undefined; stop = this.#stops.pop()) {
      try {
        await stop();
      } catch (error) {
        errors.push(error);
      }
    }
    if (errors.length > 0) throw errors[0];
  }
}
