/** Unusual Protobuf declarations. Many are invalid for protoc, and some for Confluent too. */

/** Statements for the body of a message, in which `LABEL` stands for the label that the file's syntax requires. */
export const MEMBERS = String.raw`
LABEL int32 same_a = 50; LABEL string same_b = 50;
LABEL int32 twice = 51; LABEL int32 twice = 52;
LABEL int32 zero = 0;
LABEL int32 negative = -4;
LABEL int32 internal = 19001;
LABEL int32 large = 600000000;
LABEL int32 too_large = 3000000000;
LABEL int32 hex = 0x3F;
LABEL int32 octal = 077;
LABEL int32 with-hyphen = 53;
LABEL int32 with.dot = 54;
LABEL int32 9lives = 55;
LABEL int32 foo_bar = 56; LABEL int32 fooBar = 57;
LABEL int32 message = 58; LABEL int32 option = 59; LABEL int32 __proto__ = 60;
LABEL Missing missing = 61;
map<string, Missing> missing_values = 62;
map<float, string> float_keys = 63;
map<Kind, string> enum_keys = 64;
repeated map<string, string> labeled = 65;
map<string, map<int32, Kind>> nested_map = 66;
oneof with_map { map<string, string> in_oneof = 67; }
oneof nothing {}
oneof labeled { optional int32 in_oneof = 68; }
oneof with_option { option (note) = "x"; int32 b = 70; int32 a = 69; }
required int32 needed = 71;
int32 unlabeled = 72;
LABEL google.protobuf.Timestamp not_imported = 73;
LABEL confluent.type.Decimal amount = 74 [(confluent.field_meta) = { params: [{ value: "8", key: "precision" }] }];
LABEL string tagged = 75 [(confluent.field_meta).tags = "PII", (confluent.field_meta).doc = "it's"];
LABEL string tagged = 76 [(.confluent.field_meta) = { tags: ["b", "a"] tags: "c", doc: "" }];
LABEL string named = 77 [json_name = "other", deprecated = true, ctype = CORD];
LABEL string named_as_usual = 78 [json_name = "namedAsUsual"];
LABEL string text = 79 [default = "a\tb\x01 \"é\" 'c' \q" 'd'];
LABEL string text = 80 [default = "\303\251 \u00e9"];
LABEL string word = 81 [default = abc];
LABEL int32 quoted = 82 [default = "5"];
LABEL int32 not_a_number = 83 [default = abc];
LABEL int64 big = 84 [default = -9223372036854775808]; LABEL uint32 mask = 85 [default = 0xFF];
LABEL double ratio = 86 [default = 1.50]; LABEL float low = 87 [default = -inf]; LABEL float e = 88 [default = 1e3];
LABEL double pi = 89 [default = 3.14159];
LABEL bytes raw = 90 [default = "abc"];
LABEL bytes raw = 91 [default = "\000\377"];
LABEL Kind kind = 92 [default = NO_SUCH_KIND];
repeated int32 numbers = 93 [packed = false, lazy = true, jstype = JS_STRING];
LABEL int32 odd = 94 [deprecated = "yes", unknown = 1, (a.b).c.(d) = X];
LABEL int32 lists = 95 [(z) = [1], (y) = [], (x) = [1, "2", { a: 0x10 },], (w) = {}];
LABEL int32 no_options = 96 [];
optional group Result = 97 { optional int32 b = 2; repeated Kind a = 1; }
oneof with_group { group Choice = 98 { optional int32 a = 1; } int32 other = 99; }
reserved 1, 2;
reserved "b", "a"; reserved 300 to max, 200 to 200, 150;
reserved 9 to 3, "mixed";
reserved unquoted;
extensions 1000 to 1999, 500; extensions 2000 to max [verification = UNVERIFIED];
extensions 100 to 199; extend Main { LABEL int32 second = 101; LABEL int32 first = 100; }
option deprecated = true; option (b) = 1.0; option (a) = { z: 1 y { x: [true] } w: [] }; option (b) = 2;
option (confluent.message_meta).doc = "d"; option (confluent.message_meta).tags = "t";
option (angle) = < a: 1 >;
message Empty {} message Empty {}
message Deep { message Deeper { reserved 1; LABEL Deep up = 2; enum E { A = 0; } } LABEL Deeper down = 1; }
message PairsEntry { option map_entry = true; LABEL string key = 1; LABEL Kind value = 2; } repeated PairsEntry pairs = 102; message After {}
message HalfEntry { option map_entry = true; LABEL string key = 1; } repeated HalfEntry half = 103;
enum NoValues {}
enum FromOne { ONE = 1; TWO = 2; }
enum Unordered { TWO = 2; ONE = 1; }
enum Negative { NONE = 0; MINUS = -1; }
enum Aliased { ZERO = 0; NULL = 0; }
enum Aliased { option allow_alias = true; ZERO = 0; B = 1 [deprecated = true]; A = 1; reserved 5 to max, "X", 3; }
enum First { SHARED = 0; } enum Second { SHARED = 0; message = 1; }
;;
LABEL int32 a_comment = 104; /* then */ LABEL int32 another = 105;
LABEL int32 no_semicolon = 106
`
  .trim()
  .split("\n");

/** Statements for the top level of a file. */
export const DECLARATIONS = `
import "not/registered.proto";
import "google/protobuf/empty.proto"; import "google/protobuf/any.proto"; import "google/protobuf/empty.proto";
import public "google/type/money.proto"; import "confluent/meta.proto";
import weak "google/protobuf/duration.proto";
import "./a//b.proto";
package again;
package with-hyphen.v1;
syntax = "proto3";
option java_package = "com.example"; option go_package = "example.com/x"; option optimize_for = SPEED;
option java_multiple_files = true; option java_multiple_files = false;
option optimize_for = FAST;
option (confluent.file_meta) = { doc: "file" };
option (undefined).path = -1;
reserved 1;
message Main {}
message 3D {} message a.b {} message with-hyphen {}
enum Other { KIND_0 = 0; }
service Api { option deprecated = true; rpc Get (Main) returns (stream Main) { option idempotency_level = IDEMPOTENT; } rpc Put (stream Main) returns (Main) {} }
service Api { rpc Get (Missing) returns (Main); }
service Main {}
service Api {} service Api {}
extend Missing { LABEL int32 a = 1; }
extend Missing {}
extend Main { LABEL int32 outside_range = 900; }
import "google/protobuf/descriptor.proto"; extend google.protobuf.FileOptions { LABEL Main one = 50001; } extend .google.protobuf.FileOptions { repeated int32 many = 50000; } option (one).b = 1; option (many) = 2; option (one).a = "x"; option (many) = 1; option (one).b = 3;
/* unterminated
}
`
  .trim()
  .split("\n");

/** Whole texts. */
export const FILES = [
  "// only a comment",
  'syntax = "proto3";',
  'syntax = "proto4"; message Main {}',
  'syntax = "proto3"; import public "google/protobuf/timestamp.proto";',
  'edition = "2023"; message Main { int32 a = 1; }',
  "message Main { optional int32 a = 1; }",
  '{"type":"string"}',
  "bm90IGEgZGVzY3JpcHRvcg==",
  "CgdhLnByb3Rv",
];
