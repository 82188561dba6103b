import { hostname } from "node:os";
import { holdForFork } from "@chronik/backup";
import { withStore } from "@chronik/backup/node";
import { type MetadataImage, storedImage } from "@chronik/broker/internal";
import { nodeClock } from "@chronik/common";
import { nodeDisk } from "@chronik/wal/node";

/** Holds the tiered records that a forked directory borrows from the original's backup. Returns the lines to print. */
export async function holdBorrowedRecords(dataDir: string, clusterId: string): Promise<string[]> {
  let image: MetadataImage;
  try {
    image = storedImage(nodeDisk, dataDir);
  } catch (error) {
    // The other nodes may have intact metadata, so this does not prevent the fork.
    const reason = (error as Error).message;
    return [
      `Warning: cannot read the metadata in ${dataDir}, so tiered records are held only once it starts: ${reason}`,
    ];
  }
  const holder = { clusterId, host: hostname() };
  return withStore(null, (store, run) => run(holdForFork(store, image, holder, nodeClock.nowMs())));
}
