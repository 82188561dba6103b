import { linkTo } from "../address.ts";
import { Untrusted } from "../parts/text.tsx";
import type { SessionState } from "../session.ts";

const SECTIONS = [
  { section: "cluster", path: [], name: "Cluster" },
  { section: "topics", path: ["topics"], name: "Topics" },
  { section: "groups", path: ["groups"], name: "Groups" },
  { section: "queues", path: ["queues"], name: "Queues" },
  { section: "schemas", path: ["schemas"], name: "Schemas" },
  { section: "access", path: ["access"], name: "Access" },
  { section: "reassignments", path: ["reassignments"], name: "Reassignments" },
  { section: "settings", path: ["settings"], name: "Settings" },
  { section: "timeline", path: ["timeline"], name: "Timeline" },
] as const;

export function Header({ state, section, hasAccess }: { state: SessionState; section: string; hasAccess: boolean }) {
  const { session } = state;
  return (
    <header class="top">
      <a class="brand" href="#/" aria-label="Chronik, cluster overview">
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <path d="M2 4h12M2 8h12M2 12h7" />
        </svg>
        Chronik
      </a>
      {hasAccess && (
        <nav aria-label="Console">
          {SECTIONS.filter((one) => one.section !== "schemas" || session?.hasSchemaRegistry).map((one) => (
            <a
              key={one.section}
              class="tab"
              href={linkTo(one.path)}
              aria-current={one.section === section ? "page" : undefined}
              data-name={one.name}
            >
              {one.name}
            </a>
          ))}
        </nav>
      )}
      {session !== undefined && (
        <p class="whoami">
          {session.principal !== null && session.needsSignIn && (
            <>
              <Untrusted text={session.principal.replace(/^User:/, "")} />
              <button type="button" class="quiet" onClick={() => void state.signOut()}>
                Sign out
              </button>
            </>
          )}
          {session.writeLimit?.allowsProducing === false && <span title={session.writeLimit.reason}>read-only</span>}
          <span class="node-name" title={`Chronik ${session.version}, cluster ${session.clusterId}`}>
            node {session.nodeId}
          </span>
        </p>
      )}
    </header>
  );
}
