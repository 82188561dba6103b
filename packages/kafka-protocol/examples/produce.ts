import {
  decodeRequest,
  decodeRequestBody,
  decodeResponse,
  encodeBatch,
  encodeRequest,
  encodeResponse,
  errorCodes,
  type ProduceResponseInput,
  produce,
} from "@chronik/kafka-protocol";

// The client encodes a request. The chunks form the frame, including its length prefix.
const value = new TextEncoder().encode("hello");
const records = encodeBatch({ records: [{ timestamp: 1_700_000_000_000, key: null, value }] });
const request = encodeRequest({
  api: produce,
  version: 12,
  correlationId: 1,
  clientId: "example",
  body: { acks: -1, timeoutMs: 1000, topicData: [{ name: "greetings", partitionData: [{ index: 0, records }] }] },
});

// The broker receives it and strips the 4-byte length prefix.
const frame = Buffer.concat(request).subarray(4);
const header = decodeRequest(frame); // { apiKey: 0, apiVersion: 12, correlationId: 1, clientId: "example", … }
const body = decodeRequestBody(produce, frame, header); // a ProduceRequest

// The broker responds. Omitted fields get Kafka's defaults.
const responseBody: ProduceResponseInput = {
  responses: body.topicData.map((topic) => ({
    name: topic.name,
    partitionResponses: topic.partitionData.map(({ index }) => ({ index, errorCode: errorCodes.NONE, baseOffset: 42 })),
  })),
};
const response = encodeResponse({
  api: produce,
  version: header.apiVersion,
  correlationId: header.correlationId,
  body: responseBody,
});

const decoded = decodeResponse({ api: produce, version: 12, frame: Buffer.concat(response).subarray(4) });
const [topic] = decoded.body.responses;
console.log(topic?.name, topic?.partitionResponses[0]?.baseOffset); // greetings 42
