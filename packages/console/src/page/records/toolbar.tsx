import type { Query } from "../address.ts";
import { plainInteger } from "../format.ts";
import { Field } from "../parts/field.tsx";
import { Search } from "../parts/search.tsx";
import { Toggle } from "../parts/toggle.tsx";
import { fromField, START_POSITIONS, type StartPosition, startPositionOf, toField } from "./start-position.ts";

interface Props {
  readonly query: Query;
  readonly partitionCount: number;
  /** An undefined value removes the parameter from the address. */
  readonly change: (query: Readonly<Record<string, string | undefined>>) => void;
}

const NAMES: Record<StartPosition, string> = {
  newest: "Newest first",
  oldest: "Oldest first",
  offset: "From an offset",
  time: "From a time",
};

/** The record filters. All of their state is in the address. */
export function Toolbar({ query, partitionCount, change }: Props) {
  const position = startPositionOf(query);
  return (
    <fieldset class="tools" aria-label="Record filters">
      {partitionCount > 1 && (
        <Field
          label="Partition"
          type="number"
          max={partitionCount - 1}
          placeholder="all"
          value={query.partition ?? ""}
          problemOf={integerProblemOf}
          onChange={(partition) => change({ partition })}
        />
      )}
      <label class="field">
        <span>Show</span>
        <select
          value={position}
          onChange={(event) => {
            const from = event.currentTarget.value;
            change({ from: from === "newest" ? undefined : from, offset: undefined, time: undefined, live: undefined });
          }}
        >
          {START_POSITIONS.map((one) => (
            <option key={one} value={one}>
              {NAMES[one]}
            </option>
          ))}
        </select>
      </label>
      {position === "offset" && (
        <Field
          label="Offset"
          class="offset"
          placeholder="0"
          value={query.offset ?? ""}
          problemOf={integerProblemOf}
          onChange={(offset) => change({ offset: plainInteger(offset) ?? undefined })}
        />
      )}
      {position === "time" && (
        <Field
          label="Time"
          type="datetime-local"
          value={toField(query.time)}
          onChange={(time) => change({ time: fromField(time) })}
        />
      )}
      <Search label="Search records" value={query.search ?? ""} onSearch={(search) => change({ search })} />
    </fieldset>
  );
}

function integerProblemOf(text: string): string | null {
  return text.trim() === "" || plainInteger(text) !== null ? null : "Enter a whole number, such as 1000 or 1,000.";
}

const FILTERS = [
  { name: "key", label: "Key", example: "customer-*" },
  { name: "header", label: "Header", example: "source=shop" },
  { name: "field", label: "JSON field", example: "order.id=42" },
] as const;

export function Filters({ query, change }: Omit<Props, "partitionCount">) {
  return (
    <fieldset class="tools record-filters" aria-label="Content filters">
      {FILTERS.map(({ name, label, example }) => (
        <Field
          key={name}
          label={label}
          type="search"
          class="text"
          placeholder={`e.g. ${example}`}
          value={query[name] ?? ""}
          onChange={(text) => change({ [name]: text })}
        />
      ))}
      <Toggle
        label="Show aborted records"
        isOn={query.aborted !== undefined}
        onChange={(isOn) => change({ aborted: isOn ? "1" : undefined })}
      />
    </fieldset>
  );
}
