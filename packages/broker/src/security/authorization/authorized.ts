import { alterUserScramCredentials } from "@chronik/kafka-protocol";
import { scheduleTarget, topicNamed } from "../../metadata/index.ts";
import type { Authorizer } from "../../ports.ts";
import type { Handler, Services } from "../../requests/index.ts";
import { AclAuthorizer } from "./acl-authorizer.ts";
import { ADMIN_CHANGES } from "./admin-changes.ts";
import { Audit } from "./audit.ts";
import { synchronous } from "./custom-authorizer.ts";
import { type AuthorizationScope, type KnownTopics, Rights } from "./rights.ts";
import { RULES } from "./rules.ts";
import { userActions } from "./user-actions.ts";

/** An authorizer that allows everything. */
export const ALLOWS_ALL: Authorizer = { allows: () => true, allowsAny: () => true };

type AuthorizingServices = Pick<Services, "ports" | "image" | "options" | "config">;

/** Wraps each handler in the authorization rule of its API. No rule runs while everything is allowed. */
export function authorized(
  handlers: ReadonlyMap<number, Handler>,
  services: AuthorizingServices,
): ReadonlyMap<number, Handler> {
  const authorizer = authorizerOf(services);
  if (authorizer === ALLOWS_ALL) return handlers;
  const scope = { authorizer, topics: topicsOf(services), audit: new Audit(services.ports, authorizer) };
  return new Map(
    Array.from(handlers, ([key, handler]) => [key, withRule(handler, { ...scope, api: handler.api }, services)]),
  );
}

/** Whether any request can be denied at present. Another node can enable the authorizer at any time. */
export function hasAuthorizer({ ports, config }: AuthorizingServices): boolean {
  return ports.authorizer === undefined ? config.options.acls !== undefined : ports.authorizer !== ALLOWS_ALL;
}

/** Returns the program's own authorizer, or else the one that applies the cluster's ACLs while they are enabled. */
export function authorizerOf({ ports, options, config, image }: AuthorizingServices): Authorizer {
  if (ports.authorizer === ALLOWS_ALL) return ALLOWS_ALL;
  if (ports.authorizer !== undefined) return synchronous(ports.authorizer, ports.logger);
  return new AclAuthorizer(
    () => config.options.acls,
    () => image().access.acls,
    options.aclDecisionsMax,
  );
}

function withRule({ api, handle }: Handler, scope: AuthorizationScope, services: AuthorizingServices): Handler {
  const rule = RULES.get(api.key)!;
  const changesCluster = ADMIN_CHANGES.has(api.key);
  return {
    api,
    handle(request, context, respond) {
      if (!hasAuthorizer(services)) return handle(request, context, respond);
      const verdict = rule.authorize(request, new Rights(context, scope));
      if ("response" in verdict) return respond(verdict.response);
      const { complete } = verdict;
      if (complete === undefined && !changesCluster) {
        return handle(verdict.request, context, respond);
      }
      const changesUsers = api.key === alterUserScramCredentials.key;
      const actions = changesUsers ? userActions(services.image(), verdict.request as never) : undefined;
      handle(verdict.request, context, (response) => {
        if (changesCluster) scope.audit.changed(api, context, verdict.request, response, actions);
        respond(response === null || complete === undefined ? response : complete(response));
      });
    },
  };
}

function topicsOf({ image, options }: AuthorizingServices): KnownTopics {
  return {
    nameOf: (topicId) => image().topics.get(topicId)?.name,
    names: () => image().topicIdByName.keys(),
    has: (name) => topicNamed(image(), name) !== undefined,
    scheduleTargetOf(name) {
      const topic = topicNamed(image(), name);
      return topic && scheduleTarget(topic.configs);
    },
    groupConfigs: (groupId) => image().groupConfigs.get(groupId)?.configs,
    autoCreate: options.autoCreateTopics,
  };
}
