"""Moves three consumers to the consumer protocol and back by rolling restart, while a producer writes.

Arguments: bootstrap servers, and "range" or "cooperative-sticky".
"""
import os
import sys
import threading
import time

from confluent_kafka import Consumer, Producer
from confluent_kafka.admin import AdminClient, NewTopic

PARTITIONS = 6
BOOTSTRAP, ASSIGNOR = sys.argv[1:]
NAME = f"librdkafka-migration-{ASSIGNOR}"
received, acknowledged, owners = [], [], {}
stop_producing = threading.Event()


def fail(message):
    print(message, file=sys.stderr, flush=True)
    os._exit(1)


def wait_until(what, condition):
    deadline = time.monotonic() + 60
    while not condition():
        if time.monotonic() > deadline:
            fail(f"timed out waiting until {what}")
        time.sleep(0.05)


class Instance(threading.Thread):
    def __init__(self, protocol):
        super().__init__(daemon=True)
        self.protocol = protocol
        self.is_running = True
        self.start()

    def run(self):
        config = {"bootstrap.servers": BOOTSTRAP, "group.id": NAME, "auto.offset.reset": "earliest"}
        classic = {"partition.assignment.strategy": ASSIGNOR, "heartbeat.interval.ms": 500}
        consumer = Consumer({**config, "group.protocol": self.protocol, **(classic if self.protocol == "classic" else {})})
        consumer.subscribe([NAME], on_assign=self.on_assign, on_revoke=self.on_revoke)
        while self.is_running:
            message = consumer.poll(0.1)
            if message is not None and message.error():
                fail(message.error())
            elif message is not None:
                received.append(message.value())
        consumer.close()

    def on_assign(self, _consumer, partitions):
        for each in partitions:
            if owners.setdefault(each.partition, self) is not self:
                fail(f"partition {each.partition} has two owners")

    def on_revoke(self, _consumer, partitions):
        for each in partitions:
            del owners[each.partition]

    def close(self):
        self.is_running = False
        self.join()


def produce():
    producer = Producer({"bootstrap.servers": BOOTSTRAP, "enable.idempotence": True, "linger.ms": 50})
    on_delivery = lambda error, message: fail(error) if error else acknowledged.append(message.value())
    count = 0
    while not stop_producing.wait(0.02):
        for _ in range(20):
            producer.produce(NAME, f"record {count}", partition=count % PARTITIONS, on_delivery=on_delivery)
            count += 1
        producer.poll(0)
    producer.flush()


def wait_for_balance(instances):
    share = PARTITIONS // len(instances)
    wait_until("each instance has its share", lambda: all(list(owners.values()).count(i) == share for i in instances))


threading.excepthook = lambda args: fail(repr(args.exc_value))
admin = AdminClient({"bootstrap.servers": BOOTSTRAP})
admin.create_topics([NewTopic(NAME, PARTITIONS, 3)])[NAME].result()
writer = threading.Thread(target=produce, daemon=True)
writer.start()
instances = [Instance("classic") for _ in range(3)]
wait_for_balance(instances)
for protocol in ["consumer", "classic"]:
    for index, instance in enumerate(instances):
        instance.close()
        instances[index] = Instance(protocol)
        wait_for_balance(instances)
    group_type = admin.describe_consumer_groups([NAME])[NAME].result().type.name.lower()
    if group_type != protocol:
        fail(f"the group type is {group_type} instead of {protocol}")
stop_producing.set()
writer.join()
wait_until("all records are consumed", lambda: set(received) == set(acknowledged))
for instance in instances:
    instance.close()
print(f"{len(acknowledged)} records, none lost, {len(received) - len(acknowledged)} received twice")
