"""Reads partition 0 of a topic with confluent-kafka: read_to_end.py <bootstrap servers> <topic>.

Prints each committed record as key=value, and exits when the client reports the end of the partition.
"""

import sys

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, KafkaException, TopicPartition

BOOTSTRAP, TOPIC = sys.argv[1:3]

consumer = Consumer(
    {"bootstrap.servers": BOOTSTRAP, "group.id": "read-to-end", "enable.auto.commit": False, "enable.partition.eof": True}
)
consumer.assign([TopicPartition(TOPIC, 0, OFFSET_BEGINNING)])
while not (message := consumer.poll()).error():
    print(f"{message.key().decode()}={message.value().decode()}")
if message.error().code() != KafkaError._PARTITION_EOF:
    raise KafkaException(message.error())
consumer.close()
