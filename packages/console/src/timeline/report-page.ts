import { REPORT_SCRIPT, REPORT_SCRIPT_HASH } from "./generated/report-script.ts";
import type { Timeline } from "./timeline.ts";

const STYLE =
  "html{background:light-dark(#fff,#14171e)}body{margin:0;padding:16px 24px}" +
  "h1{font:600 20px/1.4 system-ui,sans-serif;margin:0 0 12px}";
const STYLE_HASH = "sha256-59ovLWcGpHKIg9rwxLwu/6PE08/p6FHoKezcY7sjoZQ=";

/** Allows no network access and no script other than the embedded one. */
const POLICY = [
  "default-src 'none'",
  `script-src '${REPORT_SCRIPT_HASH}'`,
  `style-src '${STYLE_HASH}'`,
  "base-uri 'none'",
  "form-action 'none'",
].join("; ");

/** Renders a timeline as a self-contained HTML file that works offline. */
export function reportPage(timeline: Timeline): string {
  const title = escapeHtml(timeline.title);
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<title>${title}</title>
<style>${STYLE}</style>
</head>
<body>
<h1>${title}</h1>
<main><noscript>This page draws its timeline with JavaScript, which is disabled.</noscript></main>
<script type="application/json" id="timeline">${escapeJson({ timeline })}</script>
<script>${REPORT_SCRIPT}</script>
</body>
</html>
`;
}

const ENTITIES: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&#39;",
};

function escapeHtml(text: string): string {
  return text.replace(/[&<>"']/g, (character) => ENTITIES[character]!);
}

/** A script element ends at the first `</script`, even inside a JSON string. */
function escapeJson(value: object): string {
  return JSON.stringify(value).replace(
    /[<>&\u2028\u2029]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}
