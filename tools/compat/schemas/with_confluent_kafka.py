"""Runs one case with confluent-kafka's serializers. See clients.ts for the input and output."""

import json
import sys

from confluent_kafka import Consumer, KafkaException, Producer
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.error import SchemaRegistryError
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory

case = json.load(sys.stdin.buffer)
kind, topic, reference = case["type"], case["topic"], case["reference"]
context = SerializationContext(topic, MessageField.VALUE)
writer = SchemaRegistryClient({"url": case["registry"]})
# A second client has no cached schemas, so it has to fetch them.
reader = SchemaRegistryClient({"url": case["registry"]})


def order_class(version):
    pool = descriptor_pool.DescriptorPool()
    for file in (reference, version):
        descriptor = json_format.ParseDict(file["descriptor"], descriptor_pb2.FileDescriptorProto())
        pool.AddSerializedFile(descriptor.SerializeToString())
    return message_factory.GetMessageClass(pool.FindMessageTypeByName("shop.Order"))


def encode(version):
    """Encodes the version's value. The serializer registers the schema, and for Protobuf also its imports."""
    if kind == "PROTOBUF":
        order = order_class(version)
        return ProtobufSerializer(order, writer)(json_format.ParseDict(version["value"], order()), context)
    writer.register_schema(reference["subject"], Schema(reference["schema"], kind))
    schema = Schema(version["schema"], kind, [SchemaReference(reference["name"], reference["subject"], 1)])
    serializer = AvroSerializer(writer, schema) if kind == "AVRO" else JSONSerializer(schema, writer)
    return serializer(version["value"], context)


def decode(data):
    if kind == "PROTOBUF":
        deserializer = ProtobufDeserializer(order_class(case["versions"][-1]), schema_registry_client=reader)
        return json_format.MessageToDict(deserializer(data, context))
    deserializer = AvroDeserializer(reader) if kind == "AVRO" else JSONDeserializer(None, schema_registry_client=reader)
    return deserializer(data, context)


def raise_error(error, _message=None):
    if error is not None:
        raise KafkaException(error)


cluster = {"bootstrap.servers": ",".join(case["brokers"])}
producer = Producer(cluster)
for each in case["versions"]:
    producer.produce(topic, encode(each), on_delivery=raise_error)
producer.flush()

try:
    encode(case["incompatible"])
    status = 200
except SchemaRegistryError as rejection:
    status = rejection.http_status_code

consumer = Consumer({**cluster, "group.id": topic, "auto.offset.reset": "earliest"})
consumer.subscribe([topic])
consumed = []
for message in consumer.consume(len(case["versions"])):
    raise_error(message.error())
    consumed.append(decode(message.value()))
consumer.close()
print(json.dumps({"rejectedWith": status, "consumed": consumed}))
