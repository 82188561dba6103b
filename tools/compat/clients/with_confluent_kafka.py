"""Tests confluent-kafka: with_confluent_kafka.py <bootstrap servers> <check>. Exits with 0 on success."""

import sys
import time

from confluent_kafka import (
    OFFSET_END,
    Consumer,
    ConsumerGroupTopicPartitions,
    KafkaError,
    KafkaException,
    Producer,
    TopicPartition,
)
from confluent_kafka.admin import AdminClient, NewTopic, OffsetSpec

BOOTSTRAP, CHECK = sys.argv[1:3]
WAIT_S = 30


def create(topic, partitions=1, replicas=3):
    admin = AdminClient({"bootstrap.servers": BOOTSTRAP})
    created = admin.create_topics([NewTopic(topic, num_partitions=partitions, replication_factor=replicas)])
    created[topic].result(WAIT_S)
    return admin


def produce(topic, records, **config):
    producer = Producer({"bootstrap.servers": BOOTSTRAP, "acks": "all", **config})
    failures = []
    for key, value in records:
        producer.produce(
            topic,
            key=key,
            value=value,
            headers={"from": "confluent-kafka"},
            on_delivery=lambda error, _: failures.append(error) if error else None,
        )
    assert producer.flush(WAIT_S) == 0, "not all records were acknowledged in time"
    assert not failures, failures


def consumer(group, **config):
    return Consumer(
        {"bootstrap.servers": BOOTSTRAP, "group.id": group, "auto.offset.reset": "earliest", "enable.auto.commit": False}
        | config
    )


def read(reader, count):
    """Reads the expected number of records, then checks briefly that no more arrive."""
    messages = []
    deadline = time.monotonic() + WAIT_S
    while len(messages) < count and time.monotonic() < deadline:
        messages += [message for message in [reader.poll(0.2)] if message is not None]
    messages += [message for message in [reader.poll(0.5)] if message is not None]
    assert not [message.error() for message in messages if message.error()], [message.error() for message in messages]
    assert len(messages) == count, f"{len(messages)} records instead of {count}"
    return messages


def admin():
    client = create("confluent-admin", partitions=3)
    metadata = client.list_topics("confluent-admin", timeout=WAIT_S).topics["confluent-admin"]
    assert len(metadata.partitions) == 3, metadata.partitions
    assert all(len(partition.isrs) == 3 for partition in metadata.partitions.values()), "not all replicas are in sync"
    assert len(client.describe_cluster().result(WAIT_S).nodes) == 3
    client.delete_topics(["confluent-admin"])["confluent-admin"].result(WAIT_S)


def produce_consume():
    """Idempotent, keys, headers, every codec."""
    records = [(f"k{index}", f"value {index}" * 20) for index in range(500)]
    for codec in ["none", "gzip", "snappy", "lz4", "zstd"]:
        topic = f"confluent-{codec}"
        create(topic)
        produce(topic, records, **{"enable.idempotence": True, "compression.type": codec})
        reader = consumer(f"{topic}-group")
        reader.subscribe([topic])
        messages = read(reader, len(records))
        assert [(m.key().decode(), m.value().decode()) for m in messages] == records
        assert all(m.headers() == [("from", b"confluent-kafka")] for m in messages)
        reader.close()


def topic_made_again():
    """A producer sends while its topic is deleted and recreated, with one replica possibly on another node."""
    for count in range(6):
        replicas = [1, 3][count % 2]
        send_while_made_again(f"confluent-again-{count}", replicas)


def send_while_made_again(topic, replicas):
    client = create(topic, replicas=replicas)
    producer = Producer({"bootstrap.servers": BOOTSTRAP, "enable.idempotence": True, "linger.ms": 0})
    acked, failed, sent = [], [], 0

    def send():
        nonlocal sent
        value, sent = sent, sent + 1
        outcome = lambda error, _: failed.append((value, error)) if error else acked.append(value)
        producer.produce(topic, value=str(value), partition=0, on_delivery=outcome)
        producer.poll(0.001)

    while len(acked) < 50:
        send()
    deleted = client.delete_topics([topic])[topic]
    while not deleted.done():
        send()
    deleted.result()
    try:
        create(topic, replicas=replicas)
    except KafkaException as error:
        # The producer's metadata request has already created the topic.
        if error.args[0].code() != KafkaError.TOPIC_ALREADY_EXISTS:
            raise
    again = sent
    for _ in range(100):
        send()
    assert producer.flush(WAIT_S) == 0, "not all records were acknowledged in time"
    lost = [failure for failure in failed if failure[0] >= again]
    assert not lost, f"rejected after the topic was recreated: {lost[:3]}"
    reader = consumer(f"{topic}-group")
    reader.assign([TopicPartition(topic, 0, 0)])
    _, end = reader.get_watermark_offsets(TopicPartition(topic, 0), timeout=WAIT_S)
    values = [int(message.value()) for message in read(reader, end)]
    reader.close()
    assert values == sorted(set(values)), "records are out of order or duplicated"
    assert set(range(again, sent)) <= set(values), "acknowledged records are missing"


def group():
    share("confluent-group")


def consumer_protocol():
    """KIP-848. A member that commits each record receives none twice."""
    values = share("confluent-protocol", **{"group.protocol": "consumer"})
    assert len(values) == 100, f"{len(values)} records instead of 100"


def share(topic, **config):
    """Two members share the partitions, and a later third resumes at their offsets. Returns what the two read."""
    create(topic, partitions=4)
    produce(topic, [(str(index), str(index)) for index in range(100)])
    members = f"{topic}-members"
    first, second = consumer(members, **config), consumer(members, **config)
    for member in [first, second]:
        member.subscribe([topic])
    values = []
    deadline = time.monotonic() + WAIT_S
    while time.monotonic() < deadline:
        for member in [first, second]:
            message = member.poll(0.05)
            if message is not None:
                assert not message.error(), message.error()
                values.append(message.value())
                member.commit(message, asynchronous=False)
        shared = sorted(len(member.assignment()) for member in [first, second])
        if len(set(values)) == 100 and shared == [2, 2]:
            break
    assert shared == [2, 2], f"the partitions are shared as {shared}"
    assert len(set(values)) == 100, f"{len(set(values))} of 100 records"
    first.close()
    second.close()
    produce(topic, [("x", "later")])
    third = consumer(members, **config)
    third.subscribe([topic])
    assert [message.value() for message in read(third, 1)] == [b"later"]
    third.close()
    return values


def timestamps():
    client = create("confluent-times")
    produce("confluent-times", [("a", "1"), ("b", "2")])
    time.sleep(0.005)
    produce("confluent-times", [("c", "3")])
    reader = consumer("confluent-times-group")
    reader.assign([TopicPartition("confluent-times", 0, 0)])
    _, third_ms = read(reader, 3)[2].timestamp()
    offsets = [
        reader.offsets_for_times([TopicPartition("confluent-times", 0, at_ms)], timeout=WAIT_S)[0].offset
        for at_ms in [0, third_ms, third_ms + 1]
    ]
    assert offsets == [0, 2, OFFSET_END], offsets
    partition = TopicPartition("confluent-times", 0)
    assert reader.get_watermark_offsets(partition, timeout=WAIT_S) == (0, 3)
    latest = client.list_offsets({partition: OffsetSpec.max_timestamp()})[partition].result(WAIT_S)
    assert (latest.offset, latest.timestamp) == (2, third_ms), latest
    reader.close()


def groups_admin():
    client = create("confluent-groups")
    produce("confluent-groups", [("a", "1")])
    reader = consumer("confluent-seen")
    reader.subscribe(["confluent-groups"])
    reader.commit(read(reader, 1)[0], asynchronous=False)
    described = client.describe_consumer_groups(["confluent-seen"])["confluent-seen"].result(WAIT_S)
    assert len(described.members) == 1, described.members
    assert described.members[0].assignment.topic_partitions == [TopicPartition("confluent-groups", 0)]
    reader.close()
    assert "confluent-seen" in [group.group_id for group in client.list_consumer_groups().result(WAIT_S).valid]
    wanted = ConsumerGroupTopicPartitions("confluent-seen", [TopicPartition("confluent-groups", 0)])
    offsets = client.list_consumer_group_offsets([wanted])["confluent-seen"].result(WAIT_S)
    assert offsets.topic_partitions[0].offset == 1, offsets.topic_partitions
    client.delete_consumer_groups(["confluent-seen"])["confluent-seen"].result(WAIT_S)


def transactions():
    """Copies records and offsets in transactions, aborting and repeating every third. Then tests fencing."""
    client = create("confluent-in")
    create("confluent-out")
    values = [str(value).encode() for value in range(200)]
    produce("confluent-in", [(None, value) for value in values])
    producer = transactional_producer()
    reader = consumer("confluent-copiers")
    source = TopicPartition("confluent-in", 0)
    reader.assign([TopicPartition("confluent-in", 0, 0)])
    copied, count = 0, 0
    while copied < len(values):
        messages = reader.consume(20, 1)
        assert not [message.error() for message in messages if message.error()]
        if not messages:
            continue
        producer.begin_transaction()
        for message in messages:
            producer.produce("confluent-out", value=message.value())
        producer.send_offsets_to_transaction(reader.position([source]), reader.consumer_group_metadata(), WAIT_S)
        count += 1
        if count % 3 == 0:
            producer.abort_transaction(WAIT_S)
            reader.seek(TopicPartition("confluent-in", 0, copied))
        else:
            producer.commit_transaction(WAIT_S)
            copied += len(messages)
        assert reader.committed([source], WAIT_S)[0].offset == copied
    reader.close()
    take_over(producer)
    outcome = consumer("confluent-outcome", **{"isolation.level": "read_committed"})
    outcome.assign([TopicPartition("confluent-out", 0, 0)])
    assert [message.value() for message in read(outcome, len(values) + 1)] == [*values, b"taken over"]
    outcome.close()
    client.delete_topics(["confluent-in"])["confluent-in"].result(WAIT_S)


def transactional_producer():
    producer = Producer({"bootstrap.servers": BOOTSTRAP, "transactional.id": "confluent-copier"})
    producer.init_transactions(WAIT_S)
    return producer


def take_over(first):
    """The first producer's open transaction is aborted, and it is fenced."""
    first.begin_transaction()
    first.produce("confluent-out", value="left open")
    first.flush(WAIT_S)
    second = transactional_producer()
    second.begin_transaction()
    second.produce("confluent-out", value="taken over")
    second.commit_transaction(WAIT_S)
    try:
        first.commit_transaction(WAIT_S)
    except KafkaException as error:
        assert error.args[0].code() == KafkaError._FENCED, error
    else:
        raise AssertionError("the first producer was not fenced")


checks = [
    admin,
    produce_consume,
    topic_made_again,
    group,
    consumer_protocol,
    timestamps,
    groups_admin,
    transactions,
]
{check.__name__.replace("_", "-"): check for check in checks}[CHECK]()
