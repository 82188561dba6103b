import { useContext } from "preact/hooks";
import type { Column } from "../parts/table.tsx";
import { SessionContext } from "../session.ts";

/** Whether the page offers administrative actions. The node enforces the limit, and the broker the viewer's ACLs. */
export function useCanAdminister(): boolean {
  return useContext(SessionContext)!.writeLimit === null;
}

export function useCanProduce(): boolean {
  return useContext(SessionContext)!.writeLimit?.allowsProducing ?? true;
}

/** Returns the column for a table's action buttons, or none if the page offers no actions. */
export function useActionColumn<Row>(cell: Column<Row>["cell"]): readonly Column<Row>[] {
  return useCanAdminister() ? [{ head: "Action", cell, isNumber: true, class: "w-action" }] : [];
}
