import type { ComponentChildren } from "preact";

/** A number with a bar that shows its relative size. */
export function Bar({ share, tone, children }: { share: number; tone?: "warn"; children: ComponentChildren }) {
  const percent = Number.isFinite(share) ? Math.max(0, Math.min(1, share)) * 100 : 0;
  return (
    <span class={`bar-cell ${tone ?? ""}`}>
      <span class="bar-track" aria-hidden="true">
        {percent > 0 && <span style={{ width: `${percent}%` }} />}
      </span>
      <span class="bar-number">{children}</span>
    </span>
  );
}

/** A status label. The text of healthy states is muted, so that the others stand out. */
export function State({ tone, children }: { tone: "good" | "warn" | "bad"; children: ComponentChildren }) {
  return <span class={`state ${tone}`}>{children}</span>;
}
