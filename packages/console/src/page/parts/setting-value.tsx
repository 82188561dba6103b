import { inUnits } from "../setting-units.ts";
import { Untrusted } from "./text.tsx";

/** A setting's value in units, followed by the number that the broker stores. */
export function SettingValue({ name, value }: { name: string; value: string }) {
  const text = inUnits(name, value);
  return <Untrusted text={text === null ? value : `${text} (${value})`} />;
}
