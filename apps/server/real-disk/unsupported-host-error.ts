/** A check cannot run on this host. The message says why. */
export class UnsupportedHostError extends Error {}
