import { CHRONIK, KAFKA } from "./ceilings.ts";
import { formatFigure, type Row } from "./summary.ts";

const WIDTH = 860;
const LABEL_WIDTH = 190;
const BAR_WIDTH_MAX = 560;
const BAR_HEIGHT = 14;
const LINE = 18;
const CASE_GAP = 26;

/** Draws a group of bars for each case, as an SVG for light and dark pages. */
export function plot(rows: readonly Row[]): string {
  const parts: string[] = [];
  let y = 0;
  for (const { case: name, unit, contenders } of rows) {
    y += CASE_GAP;
    const better = unit === "MB/s" ? "" : ", lower is better";
    parts.push(`<text class="case" x="0" y="${y}">${escaped(`${name} (${unit}${better})`)}</text>`);
    const most = Math.max(...contenders.map(({ median }) => median));
    for (const [at, { name: contender, median }] of contenders.entries()) {
      const top = y + 8 + at * LINE;
      const width = Math.max(1, Math.round((median / most) * BAR_WIDTH_MAX));
      const baseline = top + BAR_HEIGHT - 3;
      const fill = fillOf(contender);
      parts.push(
        `<text x="${LABEL_WIDTH - 8}" y="${baseline}" text-anchor="end">${escaped(contender)}</text>`,
        `<rect x="${LABEL_WIDTH}" y="${top}" width="${width}" height="${BAR_HEIGHT}" fill="${fill}"/>`,
        `<text x="${LABEL_WIDTH + width + 6}" y="${baseline}">${formatFigure(median)}</text>`,
      );
    }
    y += 8 + contenders.length * LINE;
  }
  return svgDocument("Chronik beside Apache Kafka", y + 10, parts);
}

function fillOf(contender: string): string {
  if (contender === CHRONIK) return "#2563eb";
  return contender.startsWith(KAFKA) ? "#9ca3af" : "#d97706";
}

/** Wraps SVG elements in a document whose text color follows the page's color scheme. */
export function svgDocument(title: string, height: number, parts: readonly string[]): string {
  const style =
    "text{font:12px " +
    "system-ui,sans-serif;fill:#1f2937}.case{font-weight:600}@media(prefers-color-scheme:dark){text{fill:#e5e7eb}}";
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height}" role="img">` +
    `<title>${title}</title><style>${style}</style>\n${parts.join("\n")}\n</svg>\n`
  );
}

export function escaped(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
}
