// Deliberate violation: uses sockets without going through the port.
import { connect } from "node:net";

export const open = connect;
