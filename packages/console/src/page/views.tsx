import type { ComponentChild } from "preact";
import type { QueueName } from "../api.ts";
import { AccessView } from "./actions/access-view.tsx";
import { ReassignmentsView } from "./actions/reassignments-view.tsx";
import type { Address } from "./address.ts";
import { QueueView } from "./queues/queue-view.tsx";
import { QueuesView } from "./queues/queues-view.tsx";
import { ClusterView } from "./views/cluster.tsx";
import { GroupView } from "./views/group.tsx";
import { GroupsView } from "./views/groups.tsx";
import { MirrorView } from "./views/mirror.tsx";
import { SettingsView } from "./views/settings.tsx";
import { SubjectView } from "./views/subject.tsx";
import { SubjectsView } from "./views/subjects.tsx";
import { TimelineView } from "./views/timeline.tsx";
import { TopicView } from "./views/topic.tsx";
import { TopicsView } from "./views/topics.tsx";

export interface View {
  /** The window title. */
  readonly title: string;
  readonly content: ComponentChild;
  /** What the actions of the view apply to, besides the cluster. */
  readonly subject?: Partial<QueueName>;
}

/** Routes an address to its view. */
export function viewOf({ path, query }: Address): View {
  const [section, name, part] = path;
  if (section === "cluster" && name === "mirror") return { title: "Mirror", content: <MirrorView query={query} /> };
  if (section === undefined || section === "cluster") return { title: "Cluster", content: <ClusterView /> };
  if (section === "topics") {
    if (name === undefined) return { title: "Topics", content: <TopicsView query={query} /> };
    return {
      title: name,
      subject: { topic: name },
      content: <TopicView key={name} name={name} part={part} query={query} />,
    };
  }
  if (section === "groups") {
    if (name === undefined) return { title: "Groups", content: <GroupsView query={query} /> };
    return { title: name, subject: { group: name }, content: <GroupView key={name} groupId={name} query={query} /> };
  }
  if (section === "queues") {
    if (name === undefined) return { title: "Queues", content: <QueuesView query={query} /> };
    const queue = { topic: name, group: part ?? name };
    return {
      title: name,
      subject: queue,
      content: <QueueView key={`${name} ${queue.group}`} queue={queue} query={query} />,
    };
  }
  if (section === "schemas") {
    if (name === undefined) return { title: "Schemas", content: <SubjectsView query={query} /> };
    return { title: name, content: <SubjectView key={name} subject={name} query={query} /> };
  }
  if (section === "access") return { title: "Access", content: <AccessView part={name} query={query} /> };
  if (section === "reassignments") return { title: "Reassignments", content: <ReassignmentsView /> };
  if (section === "settings") return { title: "Settings", content: <SettingsView node={name} query={query} /> };
  if (section === "timeline") return { title: "Timeline", content: <TimelineView query={query} /> };
  return { title: "Page not found", content: <NotFound /> };
}

function NotFound() {
  return (
    <section class="empty">
      <h1>Page not found</h1>
      <p>
        There is no page at this address. <a href="#/">Go to the cluster overview.</a>
      </p>
    </section>
  );
}
