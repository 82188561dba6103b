import type { NodeAssembly as Subsystems } from "../node/assembly.ts";

/** The components of a node, as `inspectNode` returns them. */
export type NodeAssembly = Readonly<ReturnType<typeof componentsOf>>;

export function componentsOf(node: Subsystems) {
  const { memory, wal, raftLog, format } = node.storage;
  const { config, replicas, mayBeOutdated } = node.services;
  const { metadata, loop, changeLog } = node.log;
  const { coordinator, deadLetters, delivery, stalls, peerHandlers = [] } = node.share;
  return {
    ...{ memory, wal, raftLog, format, config, replicas, mayBeOutdated, metadata, loop, changeLog },
    featureUpgrade: node.control.featureUpgrade,
    controller: node.control.controller,
    placement: node.control.placement,
    ticker: node.elections.ticker,
    leaderWatch: node.elections.leaderWatch,
    stopArbiter: node.stopping.stopArbiter,
    stopLease: node.stopping.stopLease,
    standingOptions: node.standing,
    registration: node.membership.registration,
    diskReport: node.membership.diskReport,
    quorum: node.voting.quorum,
    clocks: node.voting.clocks,
    truncated: node.partitions.truncated,
    backlogWatch: node.queues.backlogWatch,
    groups: node.groups.coordinator,
    transactions: node.transactions.coordinator,
    peerTransactions: node.transactions.links.peerHandler,
    appender: node.appending.appender,
    shareGroups: {
      ...node.shareOffsets,
      coordinator,
      deadLetters,
      delivery,
      stalls,
      peerHandlers,
      close: () => node.running.stop(node.share),
    },
    scheduler: node.schedule.scheduler,
    schemaLog: node.schemas.schemaLog,
    cleaner: node.maintenance.cleaner,
    scrubber: node.maintenance.scrubber,
    backup: node.backup.service,
    tierReader: node.backup.tierReader,
    health: node.health.checks,
    diskSpaceWarning: node.maintenance.dataSpace,
    journalSpaceWarning: node.maintenance.journalSpace,
    handlers: node.handlers,
  };
}
