// Deliberate violations: imports entry points from a lower layer, and a file that is private to a subsystem.
import "../../../apps/server/src/index.ts";
import "../../../packages/broker/src/index.ts";
import "../../../packages/broker/src/controller/index.ts";
import "../../../packages/broker/src/metrics/metric.ts";
import "../../../packages/broker/src/partitions/index.ts";
import "../../../packages/broker/src/share/index.ts";
import "../../../packages/broker/src/transactions/index.ts";
import "../../../packages/broker/src/requests/index.ts";
