import { nearestName } from "@chronik/diagnostics";
import { errorCodes } from "@chronik/kafka-protocol";
import {
  AWAIT_REPLICAS,
  CORDONED_LOG_DIRS,
  decidesForAllReplicas,
  dynamicNodeConfig,
  EXPECTED_SIZE,
  FEATURE_LEVEL_HOLD,
  foreignNodeConfig,
  isDynamicListenerConfig,
  isSecurityConfig,
  isUnknownConfig,
  LISTENER_PREFIX,
  listenerSettings,
  NODE_CONFIG_SYNONYMS,
  SHOWN_NODE_CONFIGS,
  SUPERSEDED,
  safetyNearMiss,
  securityNearMiss,
} from "../../../config/index.ts";
import type { AlterNodeConfigs, CommandResult } from "../../../metadata/index.ts";
import {
  ALL_NODES,
  clusterDefaults,
  isHeld,
  pendingUpgrade,
  STATEMENT,
  setRaiseRequest,
  setStatement,
  UPGRADE_STATE_NAMES,
} from "../../../metadata/index.ts";
import type { ProposeInTime, Services } from "../../../requests/index.ts";
import { dryRun } from "../../../requests/index.ts";
import { checkBatchSize } from "../batch-size-rule.ts";
import type { ResourceChanges } from "./resource-changes.ts";

const SUCCESS: CommandResult = { error: errorCodes.NONE, message: null };
/** As in Kafka. */
const VALUE_LENGTH_MAX = 32_767;

/** Changes the dynamic configuration of this node, or the cluster-wide defaults if the resource name is empty. */
export function alterNode(
  services: Services,
  resource: ResourceChanges,
  { validateOnly, propose }: { readonly validateOnly: boolean; readonly propose: ProposeInTime },
  done: (result: CommandResult) => void,
): void {
  const { nodeId: self } = services.options;
  const { resourceName, changes, replace } = keepingHold(services, resource);
  if (resourceName !== "" && resourceName !== String(self)) return done(otherNode(self, resourceName));
  const command: AlterNodeConfigs = {
    kind: "alterNodeConfigs",
    nodeId: resourceName === "" ? ALL_NODES : self,
    replace,
    changes: changes.map(({ name, operation, value }) => {
      const { type, default: standard } = dynamicNodeConfig(name)?.definition ?? {};
      return { name, operation, value: value ?? "", ...(type === "list" && { listDefault: standard ?? "" }) };
    }),
  };
  const rejection = validate(services, command);
  if (rejection !== null) return done(rejection);
  const complete = () => keepingStatement(services, finalizingIfHoldEnds(services, command));
  const proceed = () => (validateOnly ? done(SUCCESS) : propose(complete(), done));
  // A replacement also removes the listener settings that it does not name.
  const removes = replace && listenerSettings(services.image().nodeConfigs.get(command.nodeId) ?? new Map()).size > 0;
  if (removes || command.changes.some(({ name }) => isDynamicListenerConfig(name))) {
    checkListeners(services, command, { validateOnly, proceed }, done);
  } else proceed();
}

export function replacesDefaults({ replace, resourceName }: ResourceChanges): boolean {
  return replace && resourceName === "";
}

/**
 * Turns a replacement of the cluster-wide defaults into deletions of the omitted ones. A replacement in the log would
 * also remove a hold on the feature level, even one that this node has not applied yet, and so finalize an upgrade.
 */
function keepingHold({ image }: Services, resource: ResourceChanges): ResourceChanges {
  if (!replacesDefaults(resource)) return resource;
  const kept = new Set([FEATURE_LEVEL_HOLD, ...resource.changes.map(({ name }) => name)]);
  const deletions = [...clusterDefaults(image()).keys()]
    .filter((name) => !kept.has(name))
    .map((name) => ({ name, operation: "delete" as const, value: null }));
  return { ...resource, replace: false, changes: [...resource.changes, ...deletions] };
}

/** A replacement of this node's configurations would also remove its statement of the shared settings. */
function keepingStatement({ config }: Services, command: AlterNodeConfigs): AlterNodeConfigs {
  return command.replace ? { ...command, changes: [...command.changes, setStatement(config.stated)] } : command;
}

/** Deleting the hold finalizes an upgrade that all nodes have received. */
function finalizingIfHoldEnds({ image }: Services, command: AlterNodeConfigs): AlterNodeConfigs {
  const { nodeId, changes } = command;
  const deletesHold = changes.some(({ name, operation }) => name === FEATURE_LEVEL_HOLD && operation === "delete");
  const pending = nodeId === ALL_NODES && deletesHold && isHeld(image()) ? pendingUpgrade(image()) : null;
  if (pending === null) return command;
  const request = setRaiseRequest({ level: pending.level, reason: `an operator deleted ${FEATURE_LEVEL_HOLD}` });
  return { ...command, changes: [...changes, request] };
}

/** Rejects settings that the listeners cannot use. Setting an unchanged value reloads the files. */
function checkListeners(
  services: Services,
  command: AlterNodeConfigs,
  { validateOnly, proceed }: { readonly validateOnly: boolean; readonly proceed: () => void },
  done: (result: CommandResult) => void,
): void {
  const { ports } = services;
  const { image: after } = dryRun(services, keepingStatement(services, command));
  const settings = listenerSettings(after.nodeConfigs.get(command.nodeId) ?? new Map());
  if (ports.listenerSettings === undefined) return proceed();
  ports.listenerSettings.check(settings, (problem) => {
    if (problem !== null) return done({ error: errorCodes.INVALID_REQUEST, message: problem });
    if (!validateOnly && after.nodeConfigs === services.image().nodeConfigs) ports.listenerSettings?.use(settings);
    proceed();
  });
}

/** Kafka's error for a configuration request that names another node. */
export function otherNode(self: number, asked: string): CommandResult {
  return { error: errorCodes.INVALID_REQUEST, message: `this is node ${self}; send the request to node ${asked}` };
}

/** Validates only the changed entries, so that values stored by another version do not block a change. */
function validate(services: Services, command: AlterNodeConfigs): CommandResult | null {
  const internal = command.changes.find(({ name }) => UPGRADE_STATE_NAMES.includes(name));
  if (internal !== undefined) {
    const message = `${internal.name} is internal state of the controller; use chronik features`;
    return { error: errorCodes.INVALID_REQUEST, message };
  }
  if (command.changes.some(({ name }) => name === STATEMENT)) {
    return { error: errorCodes.INVALID_REQUEST, message: `${STATEMENT} follows from the node's configuration` };
  }
  const set = command.changes.filter(({ operation }) => operation !== "delete").map(({ name }) => name);
  for (const name of set) {
    const rejection = whyNameRejected(services, command.nodeId, name);
    if (rejection !== null) return rejection;
  }
  const outcome = dryRun(services, command);
  if (outcome.result.error !== errorCodes.NONE) return outcome.result;
  const configs = outcome.image.nodeConfigs.get(command.nodeId);
  for (const name of set) {
    const value = configs?.get(name) ?? "";
    if (value.length > VALUE_LENGTH_MAX) {
      return { error: errorCodes.INVALID_CONFIG, message: `${name} is longer than ${VALUE_LENGTH_MAX} characters` };
    }
    const parsed = dynamicNodeConfig(name)!.definition.parse(value);
    if (!parsed.ok) return { error: errorCodes.INVALID_REQUEST, message: `${name}=${value} ${parsed.problem}` };
  }
  const values = command.changes.filter(({ name }) => set.includes(name));
  return checkBatchSize(services, "message.max.bytes", values, services.image().nodeConfigs.get(command.nodeId));
}

/**
 * A security setting either takes effect or is rejected. Other settings may be stored without effect, as tools expect.
 */
function whyNameRejected({ ports, image }: Services, nodeId: number, name: string): CommandResult | null {
  const dynamic = dynamicNodeConfig(NODE_CONFIG_SYNONYMS.get(name) ?? name);
  if (dynamic === undefined || (dynamic.isKept && isSecurityConfig(name))) return notDynamic(name);
  if (name === CORDONED_LOG_DIRS && nodeId === ALL_NODES) return ofOneNode(name);
  if (name === FEATURE_LEVEL_HOLD && nodeId !== ALL_NODES) {
    return {
      error: errorCodes.INVALID_REQUEST,
      message: `${name} cannot be set for one node; run chronik features hold`,
    };
  }
  if ([EXPECTED_SIZE, AWAIT_REPLICAS, SUPERSEDED].includes(name) && nodeId !== ALL_NODES) {
    return { error: errorCodes.INVALID_REQUEST, message: `${name} cannot be set for one node; set it for the cluster` };
  }
  if (nodeId !== ALL_NODES && image().nodes.size > 1 && decidesForAllReplicas(name)) {
    const message = `${name} cannot be set for one node, because a leader applies it to all replicas; set it for the cluster or a topic`;
    return { error: errorCodes.INVALID_CONFIG, message };
  }
  if (isDynamicListenerConfig(name)) {
    if (nodeId === ALL_NODES) return ofOneNode(name);
    const reason = ports.listenerSettings?.whyIneffective?.(name) ?? null;
    return reason === null ? null : { error: errorCodes.INVALID_REQUEST, message: `${name} has no effect: ${reason}` };
  }
  if (!isUnknownConfig(name)) return null;
  const nearMiss = securityNearMiss(name);
  const meant = nearMiss?.meant ?? safetyNearMiss(name, { isVariable: false }) ?? nearestName(name, SHOWN_NODE_CONFIGS);
  if (nearMiss === undefined && meant === undefined) return null;
  const advice = meant === undefined ? "check the name of this security setting" : `did you mean ${meant}?`;
  return { error: errorCodes.INVALID_CONFIG, message: `unknown configuration ${name}; ${advice}` };
}

function ofOneNode(name: string): CommandResult {
  return {
    error: errorCodes.INVALID_REQUEST,
    message: `${name} cannot be set for all nodes; specify one with --entity-name`,
  };
}

function notDynamic(name: string): CommandResult {
  const ofListener = `${LISTENER_PREFIX}<name>.${name}`;
  const reason = isDynamicListenerConfig(ofListener)
    ? `set it for one listener, as ${ofListener}`
    : (foreignNodeConfig(name)?.reason ?? "change it in the node's configuration and restart it");
  return { error: errorCodes.INVALID_REQUEST, message: `${name} cannot be changed while a node runs: ${reason}` };
}
