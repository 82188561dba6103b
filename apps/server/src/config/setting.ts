/** One configuration as somebody wrote it down. */
export interface Setting {
  readonly name: string;
  readonly value: string;
  /** Where it was written down, to begin a sentence about it: "server.properties line 3", "KAFKA_NODE_ID", "--override". */
  readonly origin: string;
  /** It comes from a variable, which may be meant for another program. */
  readonly isVariable?: true;
  /** The variable has a name that other programs use too, so a value that the node cannot use is only a warning. */
  readonly isShared?: true;
}

/** What a source of configuration yields. Nothing is thrown, so that everything that is wrong can be said at once. */
export interface Settings {
  readonly settings: readonly Setting[];
  /** One sentence each. */
  readonly problems: readonly string[];
}
