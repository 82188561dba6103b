/**
 * Followers delete what their leader deletes, so each must first have read a point. Otherwise nodes whose
 * `remote.storage.url` leads to different places, as with a missing mount, would keep records on one host only.
 */
import type { Partition } from "@chronik/broker/internal";
import { type Scope, sleep, type Task } from "@chronik/wal/internal";
import { poll } from "../controller/cut.ts";
import { BackupError, hasCode, isDamage } from "../error.ts";
import { type Failure, SHARED_STORE_ADVICE } from "../messages.ts";
import type { BackupNode } from "../node.ts";
import { attempt } from "../task-errors.ts";

/** A single failed request does not show that a node has no access. */
const READS = { count: 3, pauseMs: 500 };

/** A follower cannot read the backup. */
export class FollowerError extends BackupError {
  readonly follower: number;
  /** Identifies the follower's process. The next one may have another configuration. */
  readonly incarnation: string | undefined;

  constructor(follower: number, incarnation: string | undefined, reason: string) {
    super("BACKUP_REJECTED", `segments stay on disk because of a follower; ${reason}`);
    this.follower = follower;
    this.incarnation = incarnation;
  }
}

/** Returns false if an in-sync follower does not respond. Throws if one cannot read the backup. */
export function* followersCanRead(node: BackupNode, { image }: Partition): Task<boolean> {
  for (const follower of image.isr.filter((id) => id !== node.host.nodeId)) {
    const incarnation = node.host.image().nodes.get(follower)?.incarnation;
    const response = yield* attempt(poll(node, follower, { kind: "probe" }, ({ hasRead }) => hasRead));
    if (hasCode(response, "CLUSTER_UNAVAILABLE")) return false;
    if (response instanceof Error) throw new FollowerError(follower, incarnation, response.message);
  }
  return true;
}

/** Tells a leader whether this node can read the backup. It reads a restore point until that has succeeded once. */
export class StoreProbe {
  readonly #node: BackupNode;
  readonly #scope: Scope;
  #state: "idle" | "reading" | "read" | Failure = "idle";

  constructor(node: BackupNode, scope: Scope) {
    this.#node = node;
    this.#scope = scope;
  }

  handle(): { readonly hasRead: boolean } | Failure {
    const node = this.#node;
    const state = this.#state;
    if (typeof state === "object") {
      this.#state = "idle";
      return state;
    }
    if (state !== "idle") return { hasRead: state === "read" };
    if (node.head === null) return { error: "it knows no restore point yet", isTransient: true };
    this.#state = "reading";
    this.#scope.runCatching(this.#read(node.head.object), (result) => {
      const advice = isDamage(result) ? `; ${SHARED_STORE_ADVICE}` : "";
      this.#state = result instanceof Error ? { error: node.describe(result) + advice } : "read";
    });
    return { hasRead: false };
  }

  *#read(object: string): Task<null> {
    for (let count = 1; ; count++) {
      const point = yield* attempt(this.#node.point(object));
      if (!(point instanceof BackupError)) return null;
      if (point.code !== "STORE_FAILED" || count === READS.count) throw point;
      yield* sleep(READS.pauseMs);
    }
  }
}
