import type { Content, ContentSchema } from "../../api.ts";
import { Untrusted } from "../parts/text.tsx";
import { SCHEMA_TYPES } from "../schema-types.ts";

function idOf(schema: ContentSchema): string {
  return "id" in schema ? `id ${schema.id}` : `GUID ${schema.guid}`;
}

/** Marks a decoded value in the list of records. */
export function SchemaTag({ content }: { content: Content | null }) {
  const schema = content?.schema;
  if (schema === undefined || "error" in schema) return null;
  return (
    <span class="tag schema-tag" title={`Decoded with schema ${idOf(schema)}`}>
      {SCHEMA_TYPES[schema.type]}
      {"id" in schema && ` id ${schema.id}`}
    </span>
  );
}

/** Names the schema of a key or value, or the reason why it is not decoded. */
export function SchemaNote({ content }: { content: Content | null }) {
  const schema = content?.schema;
  if (schema === undefined) return null;
  return (
    <p class="muted schema-note">
      {"error" in schema ? (
        <>
          Cannot decode with schema {idOf(schema)}: <Untrusted text={schema.error} />
        </>
      ) : (
        `Decoded with schema ${idOf(schema)} (${SCHEMA_TYPES[schema.type]})`
      )}
    </p>
  );
}
