import { errorCodes } from "@chronik/kafka-protocol";
import { FEATURE_LEVEL, isHeld } from "../../metadata/index.ts";
import type { Handler } from "../../requests/index.ts";
import { commonLevel } from "../quorum/supported-levels.ts";
import { alterConfigsHandler } from "./configs/alter-configs.ts";
import { incrementalAlterConfigsHandler } from "./configs/incremental-alter-configs.ts";
import { createTopicsHandler } from "./create-topics.ts";
import { FEATURE_USES, type FeatureUse } from "./feature-uses.ts";
import { requestRaise } from "./finalize-upgrade.ts";
import type { CreationServices, QuorumServices } from "./services.ts";

/** Shorter than the request timeout of default clients. */
const RAISE_TIMEOUT_MS = 10_000;

type Items = readonly { readonly errorCode: number }[];

/** The responses of the APIs that have `validateOnly`. They list their items in the order of the request. */
interface Validated {
  readonly topics?: Items;
  readonly responses?: Items;
}

/**
 * Returns a function that wraps a handler, so that a request which uses a new feature first finalizes the upgrade. The
 * handler then runs at the raised level. If the level cannot be raised, the handler rejects the request as usual.
 *
 * A request that is invalid, or that only asks for validation, must not take an irreversible step. Topics and
 * configurations are therefore validated first, as if the level were raised already.
 */
export function finalizeOnUse(services: QuorumServices & CreationServices): (handler: Handler) => Handler {
  const { image, quorum } = services;
  const raised = { ...services, image: () => ({ ...image(), featureLevel: FEATURE_LEVEL }) };
  const validators = [createTopicsHandler(raised), alterConfigsHandler(raised), incrementalAlterConfigsHandler(raised)];
  /** The requests that wait for the raise in flight. */
  const waiting: (() => void)[] = [];

  function raise({ feature, level }: FeatureUse, done: () => void): void {
    if (waiting.push(done) > 1) return;
    const request = { level, reason: `a request used ${feature}`, endsHold: false, timeoutMs: RAISE_TIMEOUT_MS };
    requestRaise(services, request, () => {
      for (const resume of waiting.splice(0)) resume();
    });
  }

  return (handler) => {
    const { api } = handler;
    const findUses = FEATURE_USES.get(api.key);
    if (findUses === undefined) return handler;
    const validator = validators.find((each) => each.api.key === api.key) as Handler;
    return {
      api,
      handle(request, context, respond) {
        const proceed = () => handler.handle(request, context, respond);
        const { featureLevel } = image();
        if (featureLevel >= FEATURE_LEVEL || isHeld(image())) return proceed();
        const supported = commonLevel(quorum.supportedLevels());
        const uses = findUses(request).filter(({ level }) => featureLevel < level && level <= supported);
        if (uses.length === 0) return proceed();
        const body = request as { readonly validateOnly: boolean };
        if (body.validateOnly) return validator.handle(request, context, respond);
        validator.handle({ ...body, validateOnly: true }, context, (response) => {
          const { topics, responses } = response as Validated;
          const valid = uses.find(({ item }) => (topics ?? responses)![item]!.errorCode === errorCodes.NONE);
          if (valid === undefined) proceed();
          else raise(valid, proceed);
        });
      },
    };
  };
}
