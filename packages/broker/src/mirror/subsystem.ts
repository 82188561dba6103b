import { type AnyApi, errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import { describeMirror, importUsers, promoteMirror, startMirror, stopMirror } from "@chronik/kafka-protocol/internal";
import type { Scope, Task } from "@chronik/wal/internal";
import type { ReplicaServices, Scrubber } from "../partitions/index.ts";
import { type Handler, handler } from "../requests/index.ts";
import type { Subsystem } from "../subsystem/index.ts";
import type { ControlContext } from "./control/context.ts";
import { MirrorController } from "./control/mirror-controller.ts";
import { addUsers } from "./control/users.ts";
import { findDamagedTopics } from "./damage.ts";
import { attempt, MirrorError } from "./error.ts";
import { checkCopies, checkMirror, checkMissingSource, checkRounds } from "./findings.ts";
import type { MirrorSource } from "./ports.ts";
import { ProgressExchange } from "./progress.ts";
import { RecordCopier } from "./records/record-copier.ts";
import { settingsOf } from "./settings.ts";
import { type MirrorSummary, summarizeMirror } from "./summary.ts";

export interface MirrorSubsystem extends Subsystem {
  readonly copier: RecordCopier;
  /** Returns undefined if the cluster has no mirror. */
  summarize(): MirrorSummary | undefined;
}

export interface MirrorLinks extends Pick<ControlContext, "storeOffsets" | "schemaLog"> {
  readonly source: MirrorSource | undefined;
  readonly scrubber: Pick<Scrubber, "findings">;
}

const NOT_CONTROLLER = new MirrorError("this node is not the controller", errorCodes.NOT_CONTROLLER);

/**
 * Keeps read-only copies of the topics of another cluster. Each partition's leader copies its records (`records/`), and
 * the controller everything else (`control/`).
 */
export function mirrorSubsystem(
  services: ReplicaServices,
  { source, scrubber, ...links }: MirrorLinks,
): MirrorSubsystem {
  const copier = new RecordCopier(services, source);
  const progress = new ProgressExchange(services, copier, source, () => findDamagedTopics(services, scrubber));
  let controller: MirrorController | null = null;
  let registered: Scope | null = null;
  let copying: { readonly scope: Scope; readonly clusterId: string } | null = null;

  function update(): void {
    const settings = settingsOf(services.image());
    const clusterId = settings?.state === "following" ? settings.sourceClusterId : undefined;
    if (registered === null || registered.isClosed) return;
    controller?.update();
    if (copying?.clusterId === clusterId) return;
    copying?.scope.close();
    copying = clusterId === undefined ? null : { scope: registered.child(), clusterId };
    if (copying !== null) copier.run(copying.scope, settings!);
  }

  function serve<Api extends AnyApi>(
    api: Api,
    run: (controller: MirrorController, request: RequestOf<Api>) => Task<ResponseInputOf<Api>>,
  ): Handler<Api> {
    return handler(api, (request, _context, respond) => {
      const finish = (result: ResponseInputOf<Api> | MirrorError) => {
        const failure = result instanceof MirrorError && { errorCode: result.code, errorMessage: result.message };
        respond((failure || result) as ResponseInputOf<Api>);
      };
      if (controller === null) return finish(NOT_CONTROLLER);
      const scope = controller.scope.child();
      let outcome: ResponseInputOf<Api> | MirrorError = NOT_CONTROLLER;
      scope.onEnd(() => finish(outcome));
      scope.run(attempt(run(controller, request)), (result) => {
        outcome = result;
        scope.close();
      });
    });
  }

  return {
    copier,
    summarize: () => summarizeMirror(services, { copier, progress, rounds: controller?.state }),
    peerHandlers: [progress.peerHandler],
    addHandlers: (add) =>
      add(
        serve(startMirror, (each, request) => each.start(request)),
        serve(describeMirror, (each) => each.describe()),
        serve(promoteMirror, (each, request) => each.promote(request)),
        serve(stopMirror, (each) => each.stop()),
        serve(importUsers, (_each, request) => addUsers(services, request)),
      ),
    onMetadata({ before, after, delta }) {
      for (const { name } of delta.topicsDeleted) copier.forget(name);
      // A promotion counts as a change of the configuration.
      for (const { name, mirror } of delta.configsChanged) if (mirror === undefined) copier.forget(name);
      if (before.mirror !== after.mirror) update();
    },
    *findings() {
      const image = services.image();
      if (image.mirror === undefined) return;
      const nowMs = services.ports.clock.nowMs();
      yield* checkMirror(image);
      if (source === undefined) yield* checkMissingSource(image, services.options.nodeId);
      yield* checkCopies(image, { nodeId: services.options.nodeId, nowMs }, progress.local(), copier.skipped.values());
      if (controller !== null) yield* checkRounds(image, nowMs, controller.state);
    },
    whileRegistered(lifetime) {
      registered = lifetime;
      progress.serve(lifetime);
      update();
    },
    whileController(lifetime) {
      controller = new MirrorController({ services, progress, source, ...links }, lifetime);
      lifetime.onEnd(() => (controller = null));
      update();
    },
  };
}
