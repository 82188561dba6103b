/**
 * Ends the instrumentation of a start with that start. Node.js keeps it in global lists, where it would see later starts,
 * retain all modules of its own, and slow down every promise.
 */
import { intercept } from "../sandbox/intercept.ts";
import { mainGlobal, sharedState } from "../sandbox/realms.ts";
import { outside, ownerOfContext, type VirtualProcess } from "../sandbox/virtual-process.ts";
import { define, type Properties } from "./properties.ts";

type Subscriber = (...args: unknown[]) => unknown;

/** For each process that has asked for diagnostics channels, what is subscribed in place of its functions. */
const subscribers = sharedState("subscribers", () => new WeakMap<VirtualProcess, WeakMap<Subscriber, Subscriber>>());

/** @param module The start's copy of the built-in module. */
export function scopeInstrumentation(owner: VirtualProcess, name: string, module: Properties): void {
  if (name === "node:async_hooks") {
    stopAfterEnd(owner, module, "AsyncLocalStorage", "disable");
    stopAfterEnd(owner, module, "createHook", "disable");
  } else if (name === "node:perf_hooks") stopAfterEnd(owner, module, "PerformanceObserver", "disconnect");
  else if (name === "node:diagnostics_channel") {
    subscribers.set(owner, new WeakMap());
    outside(interceptChannels);
  }
}

/** Calls the method `stop` of everything that a class or a function creates. */
function stopAfterEnd(owner: VirtualProcess, module: Properties, key: string, stop: string): void {
  const track = (created: Record<string, () => void>): object => {
    owner.afterEnd(() => created[stop]!());
    return created;
  };
  const tracking = new Proxy(module[key] as Subscriber, {
    apply: (target, self, args) => track(Reflect.apply(target, self, args) as Record<string, () => void>),
    construct: (target, args, newTarget) => track(Reflect.construct(target, args, newTarget)),
  });
  define(module, { [key]: tracking });
}

function interceptChannels(): void {
  // A channel changes its class when it gets a subscriber. Every way to subscribe ends in the methods of that class.
  const channel = mainGlobal.process.getBuiltinModule("node:diagnostics_channel").channel(Symbol());
  const ignore = (): void => {};
  channel.subscribe(ignore);
  const active = Object.getPrototypeOf(channel);
  channel.unsubscribe(ignore);
  intercept(active, "subscribe", ({ process, self, args: [subscriber], original }) => {
    const known = subscribers.get(process);
    if (known === undefined || typeof subscriber !== "function") return original();
    const own: Subscriber = known.getOrInsertComputed(
      subscriber,
      () =>
        (...args) =>
          ownerOfContext() === process && subscriber(...args),
    );
    process.afterEnd(() => self.unsubscribe(own));
    return original(own);
  });
  intercept(active, "unsubscribe", ({ process, args: [subscriber], original }) =>
    original(subscribers.get(process)?.get(subscriber) ?? subscriber),
  );
  intercept(active, "bindStore", ({ process, self, args: [store], original }) => {
    if (subscribers.has(process)) process.afterEnd(() => self.unbindStore(store));
    return original();
  });
}
