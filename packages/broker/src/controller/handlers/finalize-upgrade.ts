import { errorCodes } from "@chronik/kafka-protocol";
import type { CommandResult, RaiseRequest } from "../../metadata/index.ts";
import { ALL_NODES, HOLD, setRaiseRequest } from "../../metadata/index.ts";
import { operationTimeoutMs } from "../../requests/index.ts";
import type { QuorumServices } from "./services.ts";

export type FinalizeServices = Pick<QuorumServices, "image" | "onImage" | "propose" | "ports" | "quorum">;

const SUCCESS: CommandResult = { error: errorCodes.NONE, message: null };

/**
 * Ends any hold on the feature level, and waits until the controller has raised it (`feature-upgrade.ts`). Changes
 * nothing unless `level` is the highest that all nodes support, because that is the level that the controller picks.
 */
export function finalizeUpgrade(
  services: FinalizeServices,
  request: { readonly level: number; readonly timeoutMs: number; readonly validateOnly: boolean },
  done: (result: CommandResult) => void,
): void {
  const { level, validateOnly } = request;
  const problem = whyNot(services.quorum.supportedLevels(), level);
  if (problem !== null) return done({ error: errorCodes.INVALID_UPDATE_VERSION, message: problem });
  if (validateOnly) return done(SUCCESS);
  const reason = "an operator finalized the upgrade";
  requestRaise(services, { level, reason, endsHold: true, timeoutMs: operationTimeoutMs(request) }, done);
}

/** Asks the controller to raise the feature level, and waits until it has. */
export function requestRaise(
  services: FinalizeServices,
  request: RaiseRequest & { readonly endsHold: boolean; readonly timeoutMs: number },
  done: (result: CommandResult) => void,
): void {
  const { level, endsHold, timeoutMs } = request;
  const { clock } = services.ports;
  const deadlineMs = clock.monotonicMs() + timeoutMs;
  const wait = () => awaitLevel(services, level, Math.max(0, deadlineMs - clock.monotonicMs()), done);
  const changes = [
    setRaiseRequest(request),
    ...(endsHold ? [{ ...HOLD, operation: "delete", value: "" } as const] : []),
  ];
  services.propose({ kind: "alterNodeConfigs", nodeId: ALL_NODES, replace: false, changes }, { timeoutMs }, (result) =>
    result.error === errorCodes.NONE ? wait() : done(result),
  );
}

function whyNot(levels: ReadonlyMap<number, number | null>, wanted: number): string | null {
  for (const [nodeId, level] of levels) {
    if (level === null) return `node ${nodeId} is offline, so its version is unknown; start it or remove it first`;
    if (level < wanted) return `node ${nodeId} supports feature level ${level}, not ${wanted}; upgrade it first`;
  }
  if ([...levels.values()].includes(wanted)) return null;
  return `all nodes support a feature level above ${wanted}, and an upgrade cannot be finalized in part`;
}

function awaitLevel(
  { image, onImage, ports }: FinalizeServices,
  level: number,
  timeoutMs: number,
  done: (result: CommandResult) => void,
): void {
  if (image().featureLevel >= level) return done(SUCCESS);
  const finish = (result: CommandResult) => {
    timer.cancel();
    unsubscribe();
    done(result);
  };
  const message = "the feature level is not raised yet; it will be as soon as every node is up";
  const timer = ports.timers.set(timeoutMs, () => finish({ error: errorCodes.REQUEST_TIMED_OUT, message }));
  const unsubscribe = onImage(() => {
    if (image().featureLevel >= level) finish(SUCCESS);
  });
}
