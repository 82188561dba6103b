"""Tests confluent-kafka's ShareConsumer: with_share_consumer.py <bootstrap servers> <check>. Exits with 0 on success.

A delivery is a pair of an offset and a delivery count.
"""

import sys
import time
import uuid

from confluent_kafka import AcknowledgeType, KafkaError, Producer, ShareConsumer
from confluent_kafka.admin import AdminClient, AlterConfigOpType, ConfigEntry, ConfigResource, NewTopic, ResourceType

BOOTSTRAP, CHECK = sys.argv[1:3]
CLUSTER = {"bootstrap.servers": BOOTSTRAP}
# The name of both the topic and the group.
NAME = f"compat-python-{uuid.uuid4()}"
WAIT_S = 30


def prepare(records, group_settings=None):
    admin = AdminClient(CLUSTER)
    admin.create_topics([NewTopic(NAME, num_partitions=1)])[NAME].result(WAIT_S)
    settings = {"share.auto.offset.reset": "earliest"} | (group_settings or {})
    entries = [ConfigEntry(name, value, incremental_operation=AlterConfigOpType.SET) for name, value in settings.items()]
    group = ConfigResource(ResourceType.GROUP, NAME, incremental_configs=entries)
    admin.incremental_alter_configs([group])[group].result(WAIT_S)
    produce(records)


def produce(count):
    producer = Producer(CLUSTER | {"linger.ms": 1000})
    producer.list_topics(NAME, WAIT_S)
    for index in range(count):
        producer.produce(NAME, partition=0, key=f"key {index}", value=f"value {index}", headers={"from": "python"})
    assert producer.flush(WAIT_S) == 0, "not all records were acknowledged in time"


def join(mode):
    consumer = ShareConsumer(CLUSTER | {"group.id": NAME, "share.acknowledgement.mode": mode})
    consumer.subscribe([NAME])
    return consumer


def poll(consumer):
    deadline = time.monotonic() + WAIT_S
    while not (messages := list(consumer.poll(0.2))):
        assert time.monotonic() < deadline, "no record arrived"
    errors = [message.error() for message in messages if message.error()]
    assert not errors, errors
    return messages


def commit(consumer):
    """Returns the partition's error, or None."""
    [error] = consumer.commit_sync(WAIT_S).values()
    return error


def deliveries(messages):
    return [(message.offset(), message.delivery_count()) for message in messages]


def expect(consumer, expected, acknowledge=lambda offset: AcknowledgeType.ACCEPT):
    """Acknowledges and commits the next deliveries, which must be the expected ones."""
    received = []
    while len(received) < len(expected):
        for message in poll(consumer):
            received.append(message)
            consumer.acknowledge(message, acknowledge(message.offset()))
        assert (error := commit(consumer)) is None, error
    assert deliveries(received) == expected, deliveries(received)


def implicit_acknowledgement():
    prepare(1)
    consumer = join("implicit")
    [message] = poll(consumer)
    assert (message.key(), message.value(), message.headers()) == (b"key 0", b"value 0", [("from", b"python")])
    results = []
    consumer.set_acknowledgement_commit_callback(lambda offsets, error: results.append(error))
    consumer.commit_async()
    deadline = time.monotonic() + WAIT_S
    while not results and time.monotonic() < deadline:
        assert not list(consumer.poll(0.2)), "a record was delivered again"
    assert results == [None], results
    consumer.close()


def explicit_acknowledgement():
    prepare(3, {"share.delivery.count.limit": "3"})
    consumer = join("explicit")
    types = [AcknowledgeType.ACCEPT, AcknowledgeType.RELEASE, AcknowledgeType.REJECT]
    expect(consumer, [(0, 1), (1, 1), (2, 1), (1, 2), (1, 3)], types.__getitem__)
    produce(1)
    expect(consumer, [(3, 1)])
    consumer.close()


def lock_expiry():
    prepare(1, {"share.record.lock.duration.ms": "3000"})
    slow = join("explicit")
    [held] = poll(slow)
    other = join("explicit")
    assert (received := deliveries(poll(other))) == [(0, 2)], received
    slow.acknowledge(held)
    error = commit(slow)
    assert error is not None and error.args[0].code() == KafkaError.INVALID_RECORD_STATE, error
    slow.close()
    other.close()


def close():
    """Closing releases a record before its lock expires."""
    prepare(1, {"share.record.lock.duration.ms": "60000"})
    first = join("explicit")
    poll(first)
    first.close()
    second = join("explicit")
    expect(second, [(0, 2)])
    second.close()


checks = [implicit_acknowledgement, explicit_acknowledgement, lock_expiry, close]
{check.__name__.replace("_", "-"): check for check in checks}[CHECK]()
