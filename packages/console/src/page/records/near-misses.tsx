import type { NearMisses } from "../../api.ts";

interface Props {
  readonly of: NearMisses;
  readonly linkTo: (changes: Readonly<Record<string, string>>) => string;
}

/** Explains an empty result by the records that almost matched. */
export function NearMissHints({ of: { aborted, whiteSpace }, linkTo }: Props) {
  return (
    <div class="hints" role="status">
      {aborted !== undefined && (
        <p>
          A matching record is hidden because its transaction was aborted.{" "}
          <a href={linkTo({ aborted: "1" })}>Show aborted records</a>
        </p>
      )}
      {whiteSpace !== undefined && (
        <p>
          A record differs from the search only by white space.{" "}
          <a href={linkTo({ record: `${whiteSpace.partition}:${whiteSpace.offset}` })}>
            Open partition {whiteSpace.partition}, offset {whiteSpace.offset}
          </a>
        </p>
      )}
    </div>
  );
}
