import type { Readable } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";
import { S3Client, type S3ClientConfig } from "@aws-sdk/client-s3";
import { type Notify, storeError } from "./driver.ts";
import { collect, DOCUMENT_BYTES_MAX } from "./s3-body.ts";
import { RoutingHandler } from "./s3-connections.ts";
import { explain, failure, isPermanent, redirectedRegion, type SdkError } from "./s3-errors.ts";
import type { S3Location } from "./store-url.ts";

/** How servers reject expired and revoked credentials. */
const HTTP_UNAUTHORIZED = [400, 401, 403];
/** Minimum time before credentials are loaded again. A slow provider must have time to finish. */
const RELOAD_MS = { rejected: 1000, unresponsive: 120_000 };
/** Less than the timeout of a request, so that the error names the cause. */
const CREDENTIALS_MS_MAX = 15_000;
const NO_CREDENTIALS_IN_TIME = "ECREDENTIALS";
/** Maximum delay before the first retry. It doubles with each further one. */
const RETRY_MS = { throttled: 500, other: 100 };
const RETRY_MS_MAX = 20_000;

type Credentials = Awaited<ReturnType<S3Client["config"]["credentials"]>>;

/** Holds the SDK's client, and replaces it if its credentials are rejected or the bucket is in another region. */
export class S3Session {
  #client: S3Client;
  #config: S3ClientConfig;
  readonly #location: S3Location;
  readonly #notify: Notify;
  #createdMs = performance.now();
  #hasWorked = false;

  static async open(location: S3Location, notify: Notify): Promise<S3Session> {
    return new S3Session(location, await configOf(location), notify);
  }

  private constructor(location: S3Location, config: S3ClientConfig, notify: Notify) {
    this.#location = location;
    this.#config = config;
    this.#notify = notify;
    this.#client = new S3Client(config);
  }

  /** Sends a request, and follows a redirect to the bucket's region. The SDK would forget that region each time. */
  async request<Value>(send: (client: S3Client) => Promise<Value>): Promise<Value> {
    const usedRegion = this.#config.region;
    try {
      return await send(this.#client);
    } catch (error) {
      const region = redirectedRegion(error as SdkError);
      if (region === null || region === usedRegion) throw error;
      if (region !== this.#config.region) {
        this.#config = { ...this.#config, region };
        this.#client = new S3Client(this.#config);
        const message = `the bucket is in the region ${region}; add region=${region} to its URL to avoid a redirect`;
        this.#notify({ message, region });
      }
      await loadCredentials(this.#client);
      return send(this.#client);
    }
  }

  /** Runs an operation of one or more requests, and replaces its error with one that contains no secret. */
  async run<Value>(operation: () => Promise<Value>): Promise<Value> {
    let credentials: Credentials | undefined;
    try {
      credentials = await loadCredentials(this.#client);
      const value = await operation();
      this.#hasWorked = true;
      return value;
    } catch (caught) {
      const error = caught as SdkError;
      const isRejected = HTTP_UNAUTHORIZED.includes(error.$metadata?.httpStatusCode ?? 0);
      if (isRejected) this.#reloadCredentials(RELOAD_MS.rejected);
      if (error.code === NO_CREDENTIALS_IN_TIME) this.#reloadCredentials(RELOAD_MS.unresponsive);
      const isOutdated = isRejected && credentials !== undefined && (await this.#isOutdated(credentials));
      throw storeError(explain(error, this.#location.encryption), !isOutdated && isPermanent(error, this.#hasWorked));
    }
  }

  /** A client keeps credentials that have no expiration time, although their file may have been replaced. */
  #reloadCredentials(ageMsMin: number): void {
    if (performance.now() - this.#createdMs < ageMsMin) return;
    this.#client = new S3Client(this.#config);
    this.#createdMs = performance.now();
  }

  /** Returns whether credentials have expired or been replaced, so that their rejection does not predict the next. */
  async #isOutdated({ expiration, secretAccessKey }: Credentials): Promise<boolean> {
    // A role gets a new key whenever it is loaded, but has the same permissions.
    if (expiration !== undefined) return expiration.getTime() <= Date.now();
    // If they cannot be loaded now, the next request reports that.
    const current = await loadCredentials(this.#client).catch(() => null);
    return current?.secretAccessKey !== secretAccessKey;
  }
}

/** The SDK would make all requests wait forever for a provider that does not respond, even those that are aborted. */
function loadCredentials(client: S3Client): Promise<Credentials> {
  return new Promise((resolve, reject) => {
    const giveUp = () =>
      reject(
        failure(
          `the credential provider has not responded within ${CREDENTIALS_MS_MAX / 1000} s`,
          NO_CREDENTIALS_IN_TIME,
        ),
      );
    const timer = setTimeout(giveUp, CREDENTIALS_MS_MAX);
    client.config
      .credentials()
      .then(resolve, reject)
      .finally(() => clearTimeout(timer));
  });
}

async function configOf({ endpoint, region, addressing }: S3Location): Promise<S3ClientConfig> {
  const hasEndpoint = (endpoint ?? process.env.AWS_ENDPOINT_URL_S3 ?? process.env.AWS_ENDPOINT_URL) !== undefined;
  const defaults = new S3Client({}).config;
  // Without a region, the SDK rejects requests. S3 redirects them, and other servers accept this one.
  const configured = region ?? (await defaults.region().catch(() => "us-east-1"));
  const requestHandler = new RoutingHandler();
  return {
    // The credential providers receive these too. They would keep the contents of files for the life of the thread, and
    // IAM Identity Center would bypass the proxy. They are spread because the client's type does not declare them.
    ...{ ignoreCache: true, clientConfig: { requestHandler } },
    requestHandler,
    retryStrategy: retriesWithoutQuota(await defaults.maxAttempts()),
    region: configured,
    forcePathStyle: addressing === undefined ? hasEndpoint : addressing === "path",
    ...(endpoint !== undefined && { endpoint }),
    // Many servers reject the SDK's optional checksums.
    requestChecksumCalculation: "WHEN_REQUIRED",
    responseChecksumValidation: "WHEN_REQUIRED",
    expectContinueHeader: false,
    streamCollector: (body: Readable) => collect(body, DOCUMENT_BYTES_MAX),
  };
}

/**
 * Retries like the SDK's standard strategy, but without its quota. An outage would exhaust that, and it takes hundreds
 * of successful requests to refill, during which single errors would reach the caller.
 */
function retriesWithoutQuota(attemptsMax: number): NonNullable<S3ClientConfig["retryStrategy"]> {
  const tokenOf = (retries: number) => ({ getRetryCount: () => retries, getRetryDelay: () => 0 });
  return {
    acquireInitialRetryToken: async () => tokenOf(0),
    async refreshRetryTokenForRetry(token, { errorType }) {
      const retries = token.getRetryCount();
      const isRetriable = errorType === "TRANSIENT" || errorType === "THROTTLING";
      // The SDK then throws the error of the request.
      if (!isRetriable || retries + 1 >= attemptsMax) throw new Error("the request is not retried");
      const firstMs = errorType === "THROTTLING" ? RETRY_MS.throttled : RETRY_MS.other;
      await delay(Math.random() * Math.min(RETRY_MS_MAX, firstMs * 2 ** retries));
      return tokenOf(retries + 1);
    },
    recordSuccess: () => undefined,
  };
}
