import { linkTo, type Query } from "../address.ts";
import { Tabs } from "../parts/tabs.tsx";
import { Acls } from "./acls.tsx";
import { LimitNote } from "./limit-note.tsx";
import { Users } from "./users.tsx";

export function AccessView({ part, query }: { part: string | undefined; query: Query }) {
  const showsAcls = part === "acls";
  return (
    <>
      <div class="title">
        <h1>Access</h1>
      </div>
      <LimitNote />
      <Tabs
        label="Access"
        tabs={[
          { name: "Users", href: linkTo(["access"]), isCurrent: !showsAcls },
          { name: "ACLs", href: linkTo(["access", "acls"]), isCurrent: showsAcls },
        ]}
      />
      {showsAcls ? <Acls search={query.search ?? ""} /> : <Users search={query.search ?? ""} />}
    </>
  );
}
