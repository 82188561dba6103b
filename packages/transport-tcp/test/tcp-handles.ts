/** Counts all open TCP sockets and listeners of this process. */
export const tcpHandles = (): number =>
  process.getActiveResourcesInfo().filter((name) => name.startsWith("TCP")).length;
