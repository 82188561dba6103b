/** A check cannot run on this host. The message gives the reason. */
export class UnsupportedHostError extends Error {}
