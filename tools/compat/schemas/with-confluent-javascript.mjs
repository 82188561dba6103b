// Runs one case with @confluentinc/schemaregistry. See `clients.ts` for the input and output.
// This is JavaScript, because the client and its types are installed only when the check runs.
import { requireClient, roundTrip, testCase } from "./round-trip.ts";

const confluent = requireClient("@confluentinc/schemaregistry");
const { createFileRegistry, fromJson } = requireClient("@bufbuild/protobuf");
const { FileDescriptorSetSchema } = requireClient("@bufbuild/protobuf/wkt");
const { registry, type, topic, subject, reference } = testCase;
const { VALUE } = confluent.SerdeType;
const connect = () => new confluent.SchemaRegistryClient({ baseURLs: [registry] });
const statusOf = (error) => error.status;

if (type === "PROTOBUF") await roundTrip(protobuf());
else if (type === "AVRO") await roundTrip(await fromText(confluent.AvroSerializer, confluent.AvroDeserializer));
else await roundTrip(await fromText(confluent.JsonSerializer, confluent.JsonDeserializer));

/** The serializer registers the message's descriptor and its imports. */
function protobuf() {
  const deserializer = new confluent.ProtobufDeserializer(connect(), VALUE, {});
  const orderOf = ({ descriptor }) => {
    const files = fromJson(FileDescriptorSetSchema, { file: [reference.descriptor, descriptor] });
    return createFileRegistry(files).getMessage("shop.Order");
  };
  return {
    encode(version) {
      const order = orderOf(version);
      const serializer = new confluent.ProtobufSerializer(connect(), VALUE, { autoRegisterSchemas: true });
      serializer.registry.add(order);
      return serializer.serialize(topic, fromJson(order, version.value));
    },
    async decode(bytes) {
      const message = await deserializer.deserialize(topic, bytes);
      return JSON.parse(JSON.stringify(message, (key, value) => (key === "$typeName" ? undefined : value)));
    },
    statusOf,
  };
}

/** The application registers the schema, and the serializer uses the subject's latest version. */
async function fromText(Serializer, Deserializer) {
  const client = connect();
  await client.register(reference.subject, { schemaType: type, schema: reference.schema });
  const references = [{ name: reference.name, subject: reference.subject, version: 1 }];
  const deserializer = new Deserializer(connect(), VALUE, { validate: true });
  return {
    async encode({ schema, value }) {
      await client.register(subject, { schemaType: type, schema, references });
      return new Serializer(connect(), VALUE, { useLatestVersion: true, validate: true }).serialize(topic, value);
    },
    decode: (bytes) => deserializer.deserialize(topic, bytes),
    statusOf,
  };
}
