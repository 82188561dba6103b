/** Client credentials for a SASL_SSL listener. */
export interface ClientSecurity {
  /** The CA that signed the nodes' certificates, in PEM format. */
  readonly ca: string;
  readonly user: string;
  readonly password: string;
}
