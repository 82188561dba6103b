/** One .proto file, and what each of Confluent's serializers sends for the classes that protoc generates from it. */
export const ORDER = {
  source: `syntax = "proto3";
package shop;
import "google/protobuf/timestamp.proto";
import "google/protobuf/descriptor.proto";
option go_package = "x/shop";
extend google.protobuf.FieldOptions { string unit = 50000; }
message Order {
  map<string, string> labels = 1;
  optional int64 total_cents = 3 [(unit) = "cent"];
  google.protobuf.Timestamp placed_at = 2;
  oneof outcome { Payment payment = 4; Refund refund = 5; }
  State state = 6;
  message Payment { string card = 1; }
  message Refund { string reason = 1; }
  enum State { OPEN = 0; CLOSED = 1; }
}
`,
  // kafka-protobuf-serializer 8.3.1
  java: `syntax = "proto3";
package shop;

import "google/protobuf/timestamp.proto";
import "google/protobuf/descriptor.proto";

option go_package = "x/shop";

message Order {
  repeated .shop.Order.LabelsEntry labels = 1;
  optional int64 total_cents = 3 [(shop.unit) = "cent"];
  .google.protobuf.Timestamp placed_at = 2;
  .shop.Order.State state = 6;

  oneof outcome {
    .shop.Order.Payment payment = 4;
    .shop.Order.Refund refund = 5;
  }

  message LabelsEntry {
    option map_entry = true;
${"  "}
    string key = 1;
    string value = 2;
  }
  message Payment {
    string card = 1;
  }
  message Refund {
    string reason = 1;
  }
  enum State {
    OPEN = 0;
    CLOSED = 1;
  }
}

extend .google.protobuf.FieldOptions {
  string unit = 50000;
}
`,
  // confluent-kafka-go 2.12.0
  go: `syntax = "proto3";

package shop;

import "google/protobuf/timestamp.proto";

import "google/protobuf/descriptor.proto";

option go_package = "x/shop";

message Order {
  map<string, string> labels = 1;

  optional int64 total_cents = 3 [(unit) = "cent"];

  google.protobuf.Timestamp placed_at = 2;

  oneof outcome {
    Payment payment = 4;

    Refund refund = 5;
  }

  State state = 6;

  message Payment {
    string card = 1;
  }

  message Refund {
    string reason = 1;
  }

  enum State {
    OPEN = 0;

    CLOSED = 1;
  }
}

extend google.protobuf.FieldOptions {
  string unit = 50000;
}
`,
  // confluent-kafka 2.16.2
  python:
    "CgtvcmRlci5wcm90bxIEc2hvcBofZ29vZ2xlL3Byb3RvYnVmL3RpbWVzdGFtcC5wcm90bxogZ29vZ2xlL3Byb3RvYnVmL2Rlc2NyaXB0b3IucHJvdG8ijwMKBU9yZGVyEicKBmxhYmVscxgBIAMoCzIXLnNob3AuT3JkZXIuTGFiZWxzRW50cnkSIgoLdG90YWxfY2VudHMYAyABKANCCIK1GARjZW50SAGIAQESLQoJcGxhY2VkX2F0GAIgASgLMhouZ29vZ2xlLnByb3RvYnVmLlRpbWVzdGFtcBImCgdwYXltZW50GAQgASgLMhMuc2hvcC5PcmRlci5QYXltZW50SAASJAoGcmVmdW5kGAUgASgLMhIuc2hvcC5PcmRlci5SZWZ1bmRIABIgCgVzdGF0ZRgGIAEoDjIRLnNob3AuT3JkZXIuU3RhdGUaLQoLTGFiZWxzRW50cnkSCwoDa2V5GAEgASgJEg0KBXZhbHVlGAIgASgJOgI4ARoXCgdQYXltZW50EgwKBGNhcmQYASABKAkaGAoGUmVmdW5kEg4KBnJlYXNvbhgBIAEoCSIdCgVTdGF0ZRIICgRPUEVOEAASCgoGQ0xPU0VEEAFCCQoHb3V0Y29tZUIOCgxfdG90YWxfY2VudHM6LQoEdW5pdBIdLmdvb2dsZS5wcm90b2J1Zi5GaWVsZE9wdGlvbnMY0IYDIAEoCUIIWgZ4L3Nob3BiBnByb3RvMw==",
  // @confluentinc/schemaregistry 1.10.1
  javascript:
    "CgtvcmRlci5wcm90bxIEc2hvcBofZ29vZ2xlL3Byb3RvYnVmL3RpbWVzdGFtcC5wcm90bxogZ29vZ2xlL3Byb3RvYnVmL2Rlc2NyaXB0b3IucHJvdG8i3wMKBU9yZGVyEi8KBmxhYmVscxgBIAMoCzIXLnNob3AuT3JkZXIuTGFiZWxzRW50cnlSBmxhYmVscxIuCgt0b3RhbF9jZW50cxgDIAEoA0IIgrUYBGNlbnRIAVIKdG90YWxDZW50c4gBARI3CglwbGFjZWRfYXQYAiABKAsyGi5nb29nbGUucHJvdG9idWYuVGltZXN0YW1wUghwbGFjZWRBdBIvCgdwYXltZW50GAQgASgLMhMuc2hvcC5PcmRlci5QYXltZW50SABSB3BheW1lbnQSLAoGcmVmdW5kGAUgASgLMhIuc2hvcC5PcmRlci5SZWZ1bmRIAFIGcmVmdW5kEicKBXN0YXRlGAYgASgOMhEuc2hvcC5PcmRlci5TdGF0ZVIFc3RhdGUaOQoLTGFiZWxzRW50cnkSEAoDa2V5GAEgASgJUgNrZXkSFAoFdmFsdWUYAiABKAlSBXZhbHVlOgI4ARodCgdQYXltZW50EhIKBGNhcmQYASABKAlSBGNhcmQaIAoGUmVmdW5kEhYKBnJlYXNvbhgBIAEoCVIGcmVhc29uIh0KBVN0YXRlEggKBE9QRU4QABIKCgZDTE9TRUQQAUIJCgdvdXRjb21lQg4KDF90b3RhbF9jZW50czozCgR1bml0Eh0uZ29vZ2xlLnByb3RvYnVmLkZpZWxkT3B0aW9ucxjQhgMgASgJUgR1bml0QghaBngvc2hvcGIGcHJvdG8z",
};
