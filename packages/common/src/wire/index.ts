export { FrameReader } from "./frame-reader.ts";
export { RequestPipeline } from "./request-pipeline.ts";
