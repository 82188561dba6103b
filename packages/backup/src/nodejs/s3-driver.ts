import { DeleteObjectCommand } from "@aws-sdk/client-s3";
import { type Driver, mapOperations, type Notify } from "./driver.ts";
import { getObject } from "./s3-download.ts";
import type { SdkError } from "./s3-errors.ts";
import { listKeys } from "./s3-listing.ts";
import { S3Session } from "./s3-session.ts";
import { S3Uploader } from "./s3-upload.ts";
import type { S3Location } from "./store-url.ts";

const ignore = (): void => {};

/** Uses AWS's SDK, which finds credentials in variables, files and roles, and retries transient errors. */
export async function s3Driver(location: S3Location, notify: Notify = ignore): Promise<Driver> {
  const { bucket: Bucket, prefix } = location;
  const session = await S3Session.open(location, notify);
  const uploader = new S3Uploader(session, location, notify);
  const driver: Driver = {
    put: (key, content, signal, onProgress = ignore) => uploader.put(key, content, { signal, onProgress }),
    get: (key, range, signal, onProgress = ignore) =>
      getObject(session, { Bucket, Key: prefix + key }, range, { signal, onProgress }),
    list: (directory, query, signal, onProgress = ignore) =>
      listKeys(session, location, directory, query, { signal, onProgress }),
    async delete(key, _unused, abortSignal) {
      await session
        .request((client) => client.send(new DeleteObjectCommand({ Bucket, Key: prefix + key }), { abortSignal }))
        .catch((error: SdkError) => {
          // Unlike S3, some servers reject the deletion of an object that does not exist.
          if (error.name !== "NoSuchKey") throw error;
        });
      return null;
    },
  };
  return mapOperations(driver, (operation) => session.run(operation));
}
