/** One setting as the operator wrote it. */
export interface Setting {
  readonly name: string;
  readonly value: string;
  /** The source, used as a message prefix: "server.properties line 3", "KAFKA_NODE_ID", "--override". */
  readonly origin: string;
  /** Set for environment variables, which may be meant for another program. */
  readonly isVariable?: true;
  /** The variable has a name that other programs use too, so a value that the node cannot use is only a warning. */
  readonly isShared?: true;
}

/** The result of reading one source. Problems are collected instead of thrown, so that all can be reported at once. */
export interface Settings {
  readonly settings: readonly Setting[];
  /** One sentence each. */
  readonly problems: readonly string[];
}
