import type { Health } from "../../api.ts";
import { State } from "../parts/bar.tsx";
import { Command, Untrusted } from "../parts/text.tsx";
import { visible } from "../text.ts";

/** The findings of `chronik status`, each with its remedy. */
export function Findings({ findings }: Pick<Health, "findings">) {
  if (findings.length === 0) return null;
  return (
    <section aria-labelledby="findings">
      <h2 id="findings">Findings</h2>
      <ul class="findings">
        {findings.map(({ isProblem, message, advice, commands }) => (
          <li key={message}>
            <State tone={isProblem ? "bad" : "warn"}>{isProblem ? "problem" : "note"}</State>
            <div>
              <p>
                <Untrusted text={message} />
              </p>
              <p class="muted">
                <Untrusted text={advice} />
              </p>
              {commands.map((line) => (
                <p key={line}>
                  <Command line={visible(line)} />
                </p>
              ))}
            </div>
          </li>
        ))}
      </ul>
    </section>
  );
}
