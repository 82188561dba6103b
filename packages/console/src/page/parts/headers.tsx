import { useState } from "preact/hooks";
import type { HeaderList } from "../../api.ts";
import { queryText } from "../address.ts";
import { count } from "../format.ts";
import { requestJson } from "../request.ts";
import { FullContent, isPlain, Preview } from "./content.tsx";
import { Untrusted } from "./text.tsx";

interface Props {
  readonly of: HeaderList;
  /** The API path of the record or job. */
  readonly path: string;
  /** The parameters that identify it. */
  readonly query: Parameters<typeof queryText>[0];
  /** The start of the name of a download. */
  readonly fileName: string;
}

/** The headers of a record or a job. Offers the bytes of a long or binary value, and the headers that are not loaded. */
export function Headers({ of: { headers: first, headerCount = 0 }, path, query, fileName }: Props) {
  const [further, setFurther] = useState<HeaderList["headers"]>([]);
  const [error, setError] = useState("");
  const headers = [...first, ...further];
  const readMore = async () => {
    setError("");
    try {
      const page = await requestJson<HeaderList>(`${path}/headers`, { query: { ...query, from: headers.length } });
      // Another click may have loaded the same page.
      setFurther((before) => (before === further ? [...before, ...page.headers] : before));
    } catch (failure) {
      setError((failure as Error).message);
    }
  };
  if (headers.length === 0) return null;
  return (
    <>
      <h3>Headers</h3>
      <dl class="headers">
        {headers.map(({ name, value }, index) => (
          <div key={index}>
            <dt>
              <Untrusted text={name} />
            </dt>
            {value === null || isPlain(value) ? (
              <dd>
                <Preview content={value} isWhole />
              </dd>
            ) : (
              <dd class="framed">
                <FullContent
                  content={value}
                  path={`${path}/headers/${index}`}
                  query={queryText(query)}
                  fileName={`${fileName}-header-${index}`}
                  label={`Header ${index + 1}`}
                />
              </dd>
            )}
          </div>
        ))}
      </dl>
      {headers.length < headerCount && (
        <p class="content-tools">
          <span class="muted">
            Showing {count(headers.length)} of {count(headerCount)} headers
          </span>
          <button type="button" class="quiet" onClick={readMore}>
            Show more
          </button>
          <span role="alert">{error}</span>
        </p>
      )}
    </>
  );
}
