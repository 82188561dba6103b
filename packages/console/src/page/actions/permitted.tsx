import { type ComponentChildren, createContext } from "preact";
import { useContext } from "preact/hooks";
import type { Permission, Permissions, QueueName } from "../../api.ts";
import { queryText } from "../address.ts";
import { useLive } from "../live.ts";
import type { Column } from "../parts/table.tsx";
import { SessionContext } from "../session.ts";

const EVERY_MS = 10_000;

/** Null if the permissions cannot be read. Every action is then offered, and the broker decides. */
const Allowed = createContext<readonly Permission[] | null>(null);

/** Provides the viewer's permissions on the cluster, and on the topic, the group or the queue of a view. */
export function Permitted({ on = {}, children }: { on?: Partial<QueueName> | undefined; children: ComponentChildren }) {
  const { data, error, isOld } = useLive<Permissions>(`permissions${queryText(on)}`, EVERY_MS);
  const unknown = error === undefined ? [] : null;
  return <Allowed.Provider value={data === undefined || isOld ? unknown : data.allowed}>{children}</Allowed.Provider>;
}

/** Whether the console's mode and the viewer's ACLs allow any of these actions. The node and the broker enforce both. */
export function useMay(...permissions: readonly Permission[]): boolean {
  const { writeLimit } = useContext(SessionContext)!;
  const allowed = useContext(Allowed);
  return permissions.some((permission) => {
    const isWithinLimit = writeLimit === null || (permission === "produce" && writeLimit.allowsProducing);
    return isWithinLimit && (allowed?.includes(permission) ?? true);
  });
}

/** Returns the column for a table's action buttons, or none if the viewer has none of their permissions. */
export function useActionColumn<Row>(needs: readonly Permission[], cell: Column<Row>["cell"]): readonly Column<Row>[] {
  return useMay(...needs) ? [{ head: "Action", cell, isNumber: true, class: "w-action" }] : [];
}
