import { useEffect, useErrorBoundary, useRef } from "preact/hooks";
import { CompletionNotice, useCompletions } from "./actions/completion.tsx";
import { Permitted } from "./actions/permitted.tsx";
import { useAddress } from "./navigation.ts";
import { Failure } from "./parts/notice.tsx";
import { RequestError } from "./request.ts";
import { SessionContext, useSession } from "./session.ts";
import { Header } from "./shell/header.tsx";
import { NodeWatch } from "./shell/node-watch.tsx";
import { useSearchKey } from "./shell/search-key.ts";
import { SignInForm, TokenForm } from "./shell/sign-in.tsx";
import { viewOf } from "./views.tsx";

export function App() {
  const state = useSession();
  const address = useAddress();
  const { session, error } = state;
  const [crash, resetError] = useErrorBoundary();
  const completions = useCompletions();
  useSearchKey();

  const hasAccess = session !== undefined && (!session.needsSignIn || session.principal !== null);
  const view = viewOf(address);
  // Changes with the view, but not with its query.
  const route = hasAccess ? address.path.join("/") : "";
  const main = useRouteFocus(route, view.title);

  return (
    <>
      {/* A button instead of a link, because the URL fragment is used for routing. */}
      <button type="button" class="skip" onClick={() => main.current?.focus()}>
        Skip to content
      </button>
      <Header state={state} section={address.path[0] ?? "cluster"} hasAccess={hasAccess} />
      <main id="main" ref={main} tabIndex={-1}>
        {hasAccess && state.signOutError !== undefined && (
          <div class="sign-out-failure">
            <Failure error={state.signOutError} retry={state.signOut} />
          </div>
        )}
        {crash !== undefined ? (
          <Failure error={new RequestError(`This view failed: ${crash}`, 0)} retry={resetError} />
        ) : error?.needsToken ? (
          <TokenForm submit={state.submitToken} />
        ) : session === undefined ? (
          error && <Failure error={error} retry={state.reload} />
        ) : session.problem !== null ? (
          <Failure error={new RequestError(session.problem, 0)} retry={state.reload} />
        ) : hasAccess ? (
          <SessionContext.Provider key={completions.count} value={session}>
            <NodeWatch nodeId={session.nodeId}>
              <Permitted on={view.subject}>{view.content}</Permitted>
            </NodeWatch>
          </SessionContext.Provider>
        ) : (
          <SignInForm session={session} signIn={state.signIn} />
        )}
      </main>
      <CompletionNotice message={completions.message} />
    </>
  );
}

/** Moves the focus to the top of a new view after navigation, for keyboard and screen reader users. */
function useRouteFocus(route: string, title: string) {
  const main = useRef<HTMLElement>(null);
  const last = useRef<string | null>(null);
  useEffect(() => {
    document.title = `${title} · Chronik`;
  }, [title]);
  useEffect(() => {
    const isElsewhere = !main.current?.contains(document.activeElement);
    if (last.current !== null && last.current !== route && isElsewhere) main.current?.focus({ preventScroll: true });
    last.current = route;
  }, [route]);
  return main;
}
