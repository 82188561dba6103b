import type { RequestListener, ServerResponse } from "node:http";
import type { ConsoleHandlers } from "@chronik/console/server";
import type { MetricsHandler } from "../telemetry/metrics-route.ts";
import { isAdmin } from "./admin-access.ts";
import { type RestartSource, restartHandlers } from "./restart-routes.ts";
import { type Route, send } from "./router.ts";

/** The parts of the node that the admin port serves. */
export interface AdminFeatures extends RestartSource {
  readonly progress: RestartSource["progress"] & { readonly isReady: boolean; readonly isFailedOver?: boolean };
  /** Returns the node's full state. Must be JSON-serializable. */
  readonly status: () => object;
  readonly metrics: MetricsHandler;
  readonly console: ConsoleHandlers;
  /** Undefined unless the test controls are enabled. */
  readonly testControls?: RequestListener | undefined;
}

/** Lists everything that the admin port serves. The first match wins; `router.ts` defines the access levels. */
export function adminRoutes(features: AdminFeatures): readonly Route[] {
  const { progress, token, console, testControls } = features;
  const { inSync, canStop } = restartHandlers(features);
  const ready: RequestListener = (_, response) => send(response, isReady(progress) ? 200 : 503, progress.description);
  const alive: RequestListener = (_, response) => send(response, 200, "alive");
  const metrics: RequestListener = (request, response) =>
    features.metrics(request, response, { omitsNames: !isAdmin(request, token) });
  const routes: Route[] = [
    { method: "GET", path: "/readyz", access: "public", handle: ready },
    { method: "GET", path: "/healthz", access: "public", handle: alive },
    { method: "GET", path: "/livez", access: "public", handle: alive },
    { method: "GET", path: "/in-sync", access: "public", handle: inSync },
    { method: "GET", path: "/can-stop", access: "public", handle: canStop },

    { method: "GET", path: "/status", access: "monitoring", handle: (_, response) => sendStatus(response, features) },
    { method: "GET", path: "/metrics", access: "metrics", handle: metrics },

    { method: "*", path: "/", access: "page", handle: console.page },
    { method: "*", path: "/console", access: "page", handle: console.page },
    { method: "*", path: "/console/*", access: "page", handle: console.page },
    { method: "POST", path: "/api/token", access: "session", handle: console.token },
    { method: "*", path: "/api/session", access: "session", handle: console.session },
    { method: "*", path: "/api/timeline", access: "session", handle: console.timeline },
    { method: "*", path: "/api/*", access: "session", handle: console.cluster },
  ];
  if (testControls !== undefined) routes.push({ method: "*", path: "/test/*", access: "admin", handle: testControls });
  return routes;
}

function isReady(progress: AdminFeatures["progress"]): boolean {
  return progress.isReady && progress.isFailedOver !== true;
}

function sendStatus(response: ServerResponse, { progress, status }: AdminFeatures): void {
  let body: string;
  try {
    body = JSON.stringify({ ready: isReady(progress), state: progress.description, ...status() }, null, 2);
  } catch (error) {
    return send(response, 500, `cannot read the status: ${(error as Error).message}`);
  }
  response.writeHead(200, { "content-type": "application/json" }).end(`${body}\n`);
}
