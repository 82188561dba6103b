import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { Credentials, Session } from "../../api.ts";
import { textIn } from "../actions/form.ts";

/** Shown if the node's listeners require authentication. */
export function SignInForm({
  session,
  signIn,
}: {
  session: Session;
  signIn: (credentials: Credentials) => Promise<void>;
}) {
  const { mechanisms } = session;
  return (
    <EntryForm
      title="Sign in"
      button="Sign in"
      submit={(form) =>
        signIn({
          mechanism: textIn(form, "mechanism") as Credentials["mechanism"],
          username: textIn(form, "username"),
          password: textIn(form, "password"),
        })
      }
    >
      <p>Sign in with the credentials of a Kafka user. You get that user's permissions.</p>
      <label>
        Username
        <input name="username" autocomplete="username" required autofocus spellcheck={false} autocapitalize="none" />
      </label>
      <label>
        Password
        <input name="password" type="password" autocomplete="current-password" required />
      </label>
      {mechanisms.length > 1 ? (
        <label>
          Mechanism
          <select name="mechanism">
            {mechanisms.map((one) => (
              <option key={one}>{one}</option>
            ))}
          </select>
        </label>
      ) : (
        <input type="hidden" name="mechanism" value={mechanisms[0]} />
      )}
    </EntryForm>
  );
}

/** Shown first if the admin port requires a token. */
export function TokenForm({ submit }: { submit: (token: string) => Promise<void> }) {
  return (
    <EntryForm title="Access token" button="Continue" submit={(form) => submit(textIn(form, "token").trim())}>
      <p>
        Enter the token that the operator of this node gave you: <code>chronik.console.token</code> or{" "}
        <code>chronik.admin.token</code>.
      </p>
      <label>
        Token
        <input name="token" type="password" autocomplete="current-password" required autofocus />
      </label>
    </EntryForm>
  );
}

interface EntryProps {
  readonly title: string;
  readonly button: string;
  readonly submit: (form: FormData) => Promise<void>;
  readonly children: ComponentChildren;
}

function EntryForm({ title, button, submit, children }: EntryProps) {
  const [state, setState] = useState({ isWaiting: false, error: "" });
  const send = async (event: SubmitEvent) => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    setState({ isWaiting: true, error: "" });
    try {
      await submit(new FormData(form));
    } catch (error) {
      setState({ isWaiting: false, error: (error as Error).message });
      form.querySelector<HTMLInputElement>("input[type=password]")?.select();
    }
  };
  return (
    <form class="entry" onSubmit={send}>
      <h1>{title}</h1>
      {children}
      <p class="form-error" role="alert">
        {state.error}
      </p>
      <button type="submit" class="primary" disabled={state.isWaiting}>
        {button}
      </button>
    </form>
  );
}
