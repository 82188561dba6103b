import { useMemo, useState } from "preact/hooks";
import type { Content } from "../../api.ts";
import { bytes } from "../format.ts";
import { hexDump } from "../hex.ts";
import { type JsonPiece, layOutJson } from "../json.ts";
import { send } from "../request.ts";
import { visible, visibleLines } from "../text.ts";

const PREVIEW_MAX = 300;
/** The most text that a browser lays out without a noticeable pause. */
const FULL_TEXT_BYTES_MAX = 1_000_000;

/** Returns the decoded form of a key or value if it has one, or else its stored form. */
export function shownOf(content: Content): Content {
  return content.schema !== undefined && "decoded" in content.schema ? content.schema.decoded : content;
}

/** Returns whether the content is complete text, or empty. */
export function isPlain(content: Content): boolean {
  return content.sizeBytes === 0 || (content.encoding !== "base64" && content.sizeBytes <= sizeOf(content));
}

/** A one-line preview of a key or value. With `isWhole`, shows all the text that was loaded. */
export function Preview({ content: stored, isWhole = false }: { content: Content | null; isWhole?: boolean }) {
  if (stored === null) return <span class="muted">null</span>;
  const content = shownOf(stored);
  if (content.sizeBytes === 0) return <span class="muted">empty</span>;
  if (content.encoding === "base64") return <span class="muted">{bytes(content.sizeBytes)} of binary data</span>;
  const marked = markOuterSpaces(content.text);
  const text = isWhole ? marked : marked.slice(0, PREVIEW_MAX).replace(/\s+/g, " ");
  return <bdi>{visible(text)}</bdi>;
}

/** Spaces at the start or the end are invisible, and make one key look like another. */
function markOuterSpaces(text: string): string {
  return text.replace(/^ +|(?<! ) +$/g, (spaces) => "\u2423".repeat(spaces.length));
}

interface Props {
  readonly content: Content;
  /** The API path of the full content. */
  readonly path: string;
  /** The query string for `path`, including its `?`, or an empty string. */
  readonly query: string;
  readonly fileName: string;
  readonly label: string;
}

/** Shows a key or value. If it is truncated, offers to load or download the rest. */
export function FullContent({ content: stored, path, query, fileName, label }: Props) {
  const content = shownOf(stored);
  const isDecoded = content !== stored;
  const [whole, setFullText] = useState<string>();
  const [error, setError] = useState("");
  const isTruncated = content.sizeBytes > sizeOf(content);
  const isText = content.encoding !== "base64";
  const readAll = async () => {
    try {
      const url = isDecoded ? `${path}/decoded${query === "" ? "?" : `${query}&`}logicalTypes=true` : path + query;
      setFullText(await (await send(url)).text());
    } catch (failure) {
      setError((failure as Error).message);
    }
  };
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the region scrolls, so it must be keyboard-focusable */}
      <section class="content" tabIndex={0} aria-label={label}>
        <pre class={isText ? undefined : "bytes"}>
          <Layout content={content} whole={whole} />
        </pre>
      </section>
      <p class="content-tools">
        <span class="muted">
          {isTruncated && whole === undefined
            ? `Showing the beginning of ${bytes(content.sizeBytes)}`
            : bytes(stored.sizeBytes)}
        </span>
        {isTruncated && isText && whole === undefined && content.sizeBytes <= FULL_TEXT_BYTES_MAX && (
          <button type="button" class="quiet" onClick={readAll}>
            Show all
          </button>
        )}
        <a href={`api/${path}${query}`} download={fileName}>
          {isDecoded ? "Download original bytes" : "Download"}
        </a>
        <span role="alert">{error}</span>
      </p>
    </>
  );
}

function Layout({ content, whole }: { content: Content; whole: string | undefined }) {
  const { encoding, text } = content;
  const pieces = useMemo(() => layOutJson(encoding === "json" ? (whole ?? text) : ""), [encoding, whole, text]);
  if (encoding === "base64") return <>{hexDump(text)}</>;
  if (encoding === "text") return <>{visibleLines(whole ?? text)}</>;
  // Skip highlighting for large values, which would need thousands of elements.
  if (whole !== undefined) return <>{pieces.map((piece) => visibleLines(piece.text)).join("")}</>;
  return <>{pieces.map(highlight)}</>;
}

function highlight({ kind, text }: JsonPiece, index: number) {
  if (kind === "space" || kind === "mark") return text;
  return (
    <span key={index} class={`json-${kind}`}>
      {visible(text)}
    </span>
  );
}

/** Returns the size of the loaded part in bytes. */
function sizeOf({ encoding, text }: Content): number {
  return encoding === "base64" ? atob(text).length : new TextEncoder().encode(text).length;
}
