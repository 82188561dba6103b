/** The files that a schema can import without a reference, because Confluent's serializers never register them. */
import * as wkt from "@bufbuild/protobuf/wkt";

/** Returns the descriptor or the text of each built-in file, by path. */
export function builtInFiles(): Map<string, wkt.FileDescriptorProto | string> {
  const files = new Map<string, wkt.FileDescriptorProto | string>(WELL_KNOWN.map(({ proto }) => [proto.name, proto]));
  for (const [directory, sources] of SOURCES) {
    for (const [name, source] of sources) {
      files.set(`${directory}/${name}.proto`, `syntax = "proto3"; package ${directory.replace("/", ".")}; ${source}`);
    }
  }
  return files;
}

const WELL_KNOWN = [
  wkt.file_google_protobuf_any,
  wkt.file_google_protobuf_api,
  wkt.file_google_protobuf_cpp_features,
  wkt.file_google_protobuf_descriptor,
  wkt.file_google_protobuf_duration,
  wkt.file_google_protobuf_empty,
  wkt.file_google_protobuf_field_mask,
  wkt.file_google_protobuf_go_features,
  wkt.file_google_protobuf_java_features,
  wkt.file_google_protobuf_source_context,
  wkt.file_google_protobuf_struct,
  wkt.file_google_protobuf_timestamp,
  wkt.file_google_protobuf_type,
  wkt.file_google_protobuf_wrappers,
  wkt.file_google_protobuf_compiler_plugin,
];

/** Declares an enum whose values are numbered from 0. */
function enumOf(name: string, values: string): string {
  return `enum ${name} { ${numbered(values.split(/\s+/), 0)} }`;
}

/** Declares a message whose fields are numbered from 1. */
function messageOf(name: string, fields: string, rest = ""): string {
  return `message ${name} { ${numbered(fields.split(","), 1)} ${rest} }`;
}

function numbered(members: string[], first: number): string {
  return members.map((member, index) => `${member} = ${first + index};`).join(" ");
}

const GOOGLE_TYPES = {
  calendar_period: enumOf("CalendarPeriod", "CALENDAR_PERIOD_UNSPECIFIED DAY WEEK FORTNIGHT MONTH QUARTER HALF YEAR"),
  color: `import "google/protobuf/wrappers.proto";
    ${messageOf("Color", "float red, float green, float blue, google.protobuf.FloatValue alpha")}`,
  date: messageOf("Date", "int32 year, int32 month, int32 day"),
  datetime: `import "google/protobuf/duration.proto";
    ${messageOf(
      "DateTime",
      "int32 year, int32 month, int32 day, int32 hours, int32 minutes, int32 seconds, int32 nanos",
      "oneof time_offset { google.protobuf.Duration utc_offset = 8; TimeZone time_zone = 9; }",
    )}
    ${messageOf("TimeZone", "string id, string version")}`,
  dayofweek: enumOf("DayOfWeek", "DAY_OF_WEEK_UNSPECIFIED MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY SUNDAY"),
  decimal: messageOf("Decimal", "string value"),
  expr: messageOf("Expr", "string expression, string title, string description, string location"),
  fraction: messageOf("Fraction", "int64 numerator, int64 denominator"),
  interval: `import "google/protobuf/timestamp.proto";
    ${messageOf("Interval", "google.protobuf.Timestamp start_time, google.protobuf.Timestamp end_time")}`,
  latlng: messageOf("LatLng", "double latitude, double longitude"),
  localized_text: messageOf("LocalizedText", "string text, string language_code"),
  money: messageOf("Money", "string currency_code, int64 units, int32 nanos"),
  month: enumOf(
    "Month",
    "MONTH_UNSPECIFIED JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER",
  ),
  phone_number: `message PhoneNumber {
    ${messageOf("ShortCode", "string region_code, string number")}
    oneof kind { string e164_number = 1; ShortCode short_code = 2; }
    string extension = 3;
  }`,
  postal_address: messageOf(
    "PostalAddress",
    `int32 revision, string region_code, string language_code, string postal_code, string sorting_code,
    string administrative_area, string locality, string sublocality, repeated string address_lines,
    repeated string recipients, string organization`,
  ),
  quaternion: messageOf("Quaternion", "double x, double y, double z, double w"),
  timeofday: messageOf("TimeOfDay", "int32 hours, int32 minutes, int32 seconds, int32 nanos"),
};

const META = `import "google/protobuf/descriptor.proto";
  message Meta { string doc = 1; map<string, string> params = 2; repeated string tags = 3; repeated Rule rules = 4; }
  ${messageOf("Rule", "string name, string doc, string expr, string sql")}
  extend google.protobuf.FileOptions { Meta file_meta = 1088; }
  extend google.protobuf.MessageOptions { Meta message_meta = 1088; }
  extend google.protobuf.FieldOptions { Meta field_meta = 1088; }
  extend google.protobuf.EnumOptions { Meta enum_meta = 1088; }
  extend google.protobuf.EnumValueOptions { Meta enum_value_meta = 1088; }`;

const SOURCES = new Map([
  ["google/type", new Map(Object.entries(GOOGLE_TYPES))],
  ["confluent", new Map([["meta", META]])],
  [
    "confluent/type",
    new Map([
      ["decimal", messageOf("Decimal", "bytes value, uint32 precision, int32 scale")],
      ["variant", messageOf("Variant", "bytes metadata, bytes value")],
    ]),
  ],
  // The path that older Python clients use.
  ["confluent/types", new Map([["decimal", 'import public "confluent/type/decimal.proto";']])],
]);
