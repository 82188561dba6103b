import { type ClientSettings, Cluster } from "@chronik/client";
import { clientSettings } from "./client-settings.ts";
import type { ConsoleEndpoint, Viewer } from "./messages.ts";

/** A viewer's client and its settings. */
interface ViewerCluster {
  readonly cluster: Cluster;
  readonly settings: ClientSettings;
  /** The credentials and endpoint that the client was created with. */
  readonly key: string;
  readonly timer: NodeJS.Timeout;
}

/** Connections are closed after this idle time. */
const IDLE_MS = 60_000;

/** Caches one client per viewer, so that each click does not authenticate again. */
export class ViewerClusters {
  readonly #known = new Map<string, ViewerCluster>();

  accessOf(viewer: Viewer, endpoint: ConsoleEndpoint): ViewerCluster {
    const key = JSON.stringify([viewer.credentials, endpoint]);
    const known = this.#known.get(viewer.id);
    if (known?.key === key) {
      known.timer.refresh();
      return known;
    }
    this.forget(viewer.id);
    const settings = clientSettings(endpoint, viewer);
    const cluster = new Cluster([endpoint], settings);
    const timer = setTimeout(() => this.forget(viewer.id), IDLE_MS).unref();
    const made = { key, settings, cluster, timer };
    this.#known.set(viewer.id, made);
    return made;
  }

  forget(viewer: string): void {
    const known = this.#known.get(viewer);
    if (known === undefined) return;
    clearTimeout(known.timer);
    known.cluster.close();
    this.#known.delete(viewer);
  }
}
