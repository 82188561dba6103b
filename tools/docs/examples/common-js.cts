import chronik = require("@chronik/server");

/** Checks the types as seen from a CommonJS module. */
export async function portOf(): Promise<number> {
  const kafka: chronik.RunningNode = await chronik.startNode();
  const { port } = kafka;
  await kafka.close();
  return port;
}
