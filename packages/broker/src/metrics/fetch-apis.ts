import { fetch, shareFetch } from "@chronik/kafka-protocol";

/** Whether requests of the API wait for records and return them, which quotas, memory pools and metrics allow for. */
export function isFetchApi(apiKey: number): boolean {
  return apiKey === fetch.key || apiKey === shareFetch.key;
}
