// Usage: control-client.ts <port> <action> <node id>. Asks the server of control-server.ts to act on a node.
import { once } from "node:events";
import { connect } from "node:net";

const [port, action, nodeId] = process.argv.slice(2);
const socket = connect(Number(port), "127.0.0.1").setEncoding("utf8");
socket.write(`${action} ${nodeId}`);
const [result] = await once(socket, "data");
console.log(result);
process.exit(result === "done" ? 0 : 1);
