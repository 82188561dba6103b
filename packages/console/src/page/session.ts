import { createContext } from "preact";
import { useCallback, useEffect, useState } from "preact/hooks";
import type { Credentials, Session } from "../api.ts";
import { clearCache, SIGNED_OUT } from "./live.ts";
import { asRequestError, RequestError, requestSession } from "./request.ts";

export interface SessionState {
  /** Undefined until the node has responded. */
  readonly session: Session | undefined;
  readonly error: RequestError | undefined;
  readonly reload: () => Promise<void>;
  /** These throw a RequestError with a message for the form. */
  readonly signIn: (credentials: Credentials) => Promise<void>;
  readonly submitToken: (token: string) => Promise<void>;
  /** Reports a failure in `signOutError`. */
  readonly signOut: () => Promise<void>;
  readonly signOutError: RequestError | undefined;
}

/** Tracks the viewer's session. */
export function useSession(): SessionState {
  const [state, setState] = useState<{ session?: Session; error?: RequestError }>({});
  const [signOutError, setSignOutError] = useState<RequestError>();
  const become = useCallback(async (response: Promise<Session>) => {
    const session = await response;
    clearCache();
    setSignOutError(undefined);
    setState({ session });
  }, []);
  const reload = useCallback(async () => {
    try {
      setState({ session: await requestSession("session") });
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      // Keep the page if the node is briefly unreachable.
      setState((before) => (error.status === 0 ? { ...before, error } : { error }));
    }
  }, []);
  const signOut = () =>
    become(requestSession("session", { method: "DELETE" })).catch((error) => {
      const { message, status } = asRequestError(error);
      setSignOutError(new RequestError(`Signing out failed, so you may still be signed in. ${message}`, status));
    });

  useEffect(() => {
    void reload();
    addEventListener(SIGNED_OUT, reload);
    return () => removeEventListener(SIGNED_OUT, reload);
  }, [reload]);

  return {
    session: state.session,
    error: state.error,
    reload,
    signIn: (credentials) => become(requestSession("session", { method: "POST", body: credentials })),
    submitToken: (token) => become(requestSession("token", { method: "POST", body: { token } })),
    signOut,
    signOutError,
  };
}

/** The current session. Non-null in all views. */
export const SessionContext = createContext<Session | null>(null);
