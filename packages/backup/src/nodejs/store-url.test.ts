import { expect, it } from "vitest";
import { parseStoreUrl } from "./store-url.ts";

it("separates the bucket, the prefix and the parameters", () => {
  expect(parseStoreUrl("s3://backups//a%20b/c/?endpoint=http://host:9000&region=eu-west-1")).toEqual({
    kind: "s3",
    url: "s3://backups/a%20b/c",
    bucket: "backups",
    prefix: "a b/c/",
    endpoint: "http://host:9000",
    region: "eu-west-1",
  });
});

it.each([
  "s3://key:hunter2@backups",
  "s3://key:hunter2/x@backups",
  "s3://backups?endpoint=http://key:hunter2@host",
  "s3://backups?endpoint=http://host/?X-Amz-Signature=hunter2",
  "s3://backups?region=hunter2_",
  "s3://backups?secret=hunter2",
  "s3://backups?endpoint=hunter2",
  "s3://host:9000/hunter2",
  "https://host/hunter2",
  "file:hunter2",
  "file://host/hunter2",
  "/mnt/hunter2",
  "file:///mnt/hunter2%",
])("rejects %s without repeating it", (url) => {
  expect(parseStoreUrl(url)).toEqual({ problem: expect.not.stringContaining("hunter2") });
});
