import type { TransactionMark } from "../../api.ts";

export const MARKS: Readonly<Record<TransactionMark, { label: string; tone: string; description: string }>> = {
  open: {
    label: "uncommitted",
    tone: "warn",
    description: "Its transaction is still open. Consumers with read_committed receive it only if that commits.",
  },
  blocked: {
    label: "held back",
    tone: "",
    description: "An earlier transaction is still open. Consumers with read_committed receive it once that ends.",
  },
  aborted: {
    label: "aborted",
    tone: "bad",
    description: "Its transaction was aborted. Consumers with read_committed never receive it.",
  },
  unknown: {
    label: "result unknown",
    tone: "warn",
    description: "Its transaction has ended, but the result cannot be read until an earlier open transaction ends.",
  },
};

export function TransactionTag({ mark }: { mark: TransactionMark | undefined }) {
  if (mark === undefined) return null;
  const { label, tone, description } = MARKS[mark];
  return (
    <span class={`tag ${tone}`} title={description}>
      {label}
    </span>
  );
}
