import type { ApiRequest } from "./api-request.ts";

/** Verifies the viewer's credentials. Only the success of the request matters, not its result. */
export async function authenticateViewer({ cluster }: ApiRequest): Promise<null> {
  await cluster.describe([]);
  return null;
}
