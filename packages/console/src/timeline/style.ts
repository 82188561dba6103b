const COLORS = [
  "text",
  "quiet",
  "background",
  "lane",
  "line",
  "focus",
  "violation",
  "fault",
  "process",
  "election",
  "leader",
  "isr",
  "fencing",
  "stall",
  "disk",
  "rebalance",
  "record",
  ...[1, 2, 3, 4, 5, 6].map((number) => `series-${number}`),
];

/**
 * A page can override each `--timeline-…` property. By default the colors follow its `color-scheme`. All class names
 * start with `chronik-timeline` to avoid collisions.
 */
const STYLE = `
.chronik-timeline {
  --text: var(--timeline-text, light-dark(#1c2230, #e4e7ee));
  --quiet: var(--timeline-quiet, light-dark(#5b6474, #9aa3b5));
  --background: var(--timeline-background, light-dark(#ffffff, #14171e));
  --lane: var(--timeline-lane, light-dark(#f4f6f9, #1c212b));
  --line: var(--timeline-line, light-dark(#dde1e8, #2e3543));
  --focus: var(--timeline-focus, light-dark(#0b57d0, #8ab4ff));
  --violation: var(--timeline-violation, light-dark(#c5161d, #ff7a7a));
  --fault: var(--timeline-fault, light-dark(#c2410c, #ff9d5c));
  --process: var(--timeline-process, light-dark(#4b5563, #b3bbc9));
  --election: var(--timeline-election, light-dark(#7c3aed, #b99aff));
  --leader: var(--timeline-leader, light-dark(#1d5fd6, #7eb1ff));
  --isr: var(--timeline-isr, light-dark(#0b7a83, #4ecfd8));
  --fencing: var(--timeline-fencing, light-dark(#4d7c0f, #a9d65a));
  --stall: var(--timeline-stall, light-dark(#be185d, #ff8fc4));
  --disk: var(--timeline-disk, light-dark(#7a5523, #d9b27c));
  --rebalance: var(--timeline-rebalance, light-dark(#a21caf, #f0abfc));
  --record: var(--timeline-record, light-dark(#047857, #6ee7b7));
  --series-1: var(--timeline-series-1, light-dark(#1d5fd6, #7eb1ff));
  --series-2: var(--timeline-series-2, light-dark(#c2410c, #ff9d5c));
  --series-3: var(--timeline-series-3, light-dark(#0b7a83, #4ecfd8));
  --series-4: var(--timeline-series-4, light-dark(#7c3aed, #b99aff));
  --series-5: var(--timeline-series-5, light-dark(#4d7c0f, #a9d65a));
  --series-6: var(--timeline-series-6, light-dark(#be185d, #ff8fc4));
  color: var(--text);
  background: var(--background);
  font: 13px/1.45 system-ui, sans-serif;
  font-variant-numeric: tabular-nums;
}
.chronik-timeline * { box-sizing: border-box; }
.chronik-timeline button, .chronik-timeline input {
  font: inherit; color: inherit; background: var(--background); border: 1px solid var(--line); border-radius: 6px;
  padding: 3px 8px; min-height: 28px; margin: 0;
}
.chronik-timeline button { cursor: pointer; }
.chronik-timeline [hidden] { display: none; }
.chronik-timeline-controls [aria-pressed="true"] { border-color: var(--focus); color: var(--focus); }
.chronik-timeline button:hover { border-color: var(--quiet); }
.chronik-timeline :focus-visible { outline: 2px solid var(--focus); outline-offset: 1px; }
.chronik-timeline-bar {
  display: flex; flex-wrap: wrap; gap: 8px 16px; align-items: center; justify-content: space-between;
  margin-bottom: 8px;
}
.chronik-timeline-kinds { display: flex; flex-wrap: wrap; gap: 6px; }
.chronik-timeline-controls { display: flex; gap: 6px; flex: 0 1 340px; }
.chronik-timeline-controls input { flex: 1; min-width: 0; }
.chronik-timeline-controls button { min-width: 30px; }
.chronik-timeline-kind { display: inline-flex; align-items: center; gap: 6px; }
.chronik-timeline-kind svg { flex: none; }
.chronik-timeline-kind[aria-pressed="false"] { opacity: .55; text-decoration: line-through; }
.chronik-timeline-kind small, .chronik-timeline-quiet { color: var(--quiet); font-size: 12px; }
.chronik-timeline-plot { position: relative; touch-action: pan-y; cursor: grab; user-select: none; border-radius: 4px; }
.chronik-timeline-plot:active { cursor: grabbing; }
.chronik-timeline-plot.over-mark { cursor: pointer; }
.chronik-timeline-plot canvas { display: block; }
.chronik-timeline-colors { position: absolute; visibility: hidden; width: 0; height: 0; overflow: hidden; }
.chronik-timeline-colors i { transition: color 1ms; }
.chronik-timeline .shape { fill: currentColor; }
${COLORS.map((name) => `.chronik-timeline .of-${name} { color: var(--${name}); }`).join("\n")}
.chronik-timeline-details {
  position: absolute; left: 0; top: 0; z-index: 1; width: max-content; max-width: min(460px, 100%); max-height: 260px;
  overflow: auto; padding: 8px 10px;
  background: var(--background); border: 1px solid var(--quiet); border-radius: 6px;
  box-shadow: 0 4px 16px rgb(0 0 0 / .2); overflow-wrap: anywhere; cursor: auto;
}
.chronik-timeline-details:empty { display: none; }
.chronik-timeline-details:not(.pinned) { pointer-events: none; }
.chronik-timeline-details.pinned { user-select: text; }
.chronik-timeline-details p { margin: 0; }
.chronik-timeline-details p + p { margin-top: 4px; }
.chronik-timeline-list { margin-top: 8px; }
.chronik-timeline-list summary { cursor: pointer; padding: 4px 0; }
.chronik-timeline-list ol {
  list-style: none; margin: 0; padding: 0; max-height: 420px; overflow: auto; border-top: 1px solid var(--line);
}
.chronik-timeline-list li { border-bottom: 1px solid var(--line); }
.chronik-timeline-list li button {
  display: grid; grid-template-columns: 100px 16px 130px 1fr; gap: 8px; width: 100%; text-align: left; border: 0;
  border-radius: 0; padding: 4px 2px; overflow-wrap: anywhere;
}
.chronik-timeline-list li button:hover { background: var(--lane); }
.chronik-timeline-list li button:focus-visible { outline-offset: -2px; }
.chronik-timeline-list li svg { margin-top: 2px; }
@media (max-width: 600px) {
  .chronik-timeline-list li button { grid-template-columns: 92px 16px 1fr; }
  .chronik-timeline-list li button > :last-child { grid-column: 1 / -1; }
  .chronik-timeline-controls { flex-basis: 100%; }
}
`;

const sheets = new WeakMap<Document, CSSStyleSheet>();

/** Adds a constructed style sheet, which a Content-Security-Policy allows without `unsafe-inline`. */
export function addStyle(element: Element): void {
  const root = element.getRootNode();
  const place = root instanceof ShadowRoot ? root : element.ownerDocument;
  let sheet = sheets.get(element.ownerDocument);
  if (sheet === undefined) {
    sheet = new CSSStyleSheet();
    sheet.replaceSync(STYLE);
    sheets.set(element.ownerDocument, sheet);
  }
  if (!place.adoptedStyleSheets.includes(sheet)) place.adoptedStyleSheets.push(sheet);
}
