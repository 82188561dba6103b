"""A producer and a consumer of the topic "events" that use librdkafka. Each runs until SIGTERM.

    applications.py <settings as JSON> produce <first number>   writes consecutive numbers, and prints the next one
    applications.py <settings as JSON> consume <file>           appends the values to the file
"""

import json
import signal
import sys
import time

from confluent_kafka import Consumer, KafkaException, Producer

TOPIC = "events"
PARTITIONS = 3
RECORDS_PER_TRANSACTION = 30
PAUSE_S = 0.3
TIMEOUT_S = 240

is_stopping = False


def stop(*_):
    global is_stopping
    is_stopping = True


def retry(call):
    while True:
        try:
            return call(TIMEOUT_S)
        except KafkaException as error:
            if not error.args[0].retriable():
                raise


def transact(producer, values, commits):
    """Writes the values to all partitions in one transaction. Repeats it if a failure has aborted it."""
    while True:
        producer.begin_transaction()
        try:
            for index, value in enumerate(values):
                producer.produce(TOPIC, str(value), partition=index % PARTITIONS)
            # An abort would otherwise drop the records before they are sent.
            producer.flush(TIMEOUT_S)
            return retry(producer.commit_transaction if commits else producer.abort_transaction)
        except KafkaException as error:
            if not error.args[0].txn_requires_abort():
                raise
            retry(producer.abort_transaction)


def produce(settings, first):
    """An aborted transaction follows each committed one, so every partition also ends with one."""
    own = {"transactional.id": "events", "transaction.timeout.ms": TIMEOUT_S * 1000, "compression.type": "gzip"}
    producer = Producer(settings | own)
    retry(producer.init_transactions)
    number = int(first)
    while True:
        # One more round follows the signal. It remains unread if the consumers were stopped first.
        is_last = is_stopping
        transact(producer, range(number, number + RECORDS_PER_TRANSACTION), commits=True)
        number += RECORDS_PER_TRANSACTION
        transact(producer, ["aborted"] * PARTITIONS, commits=False)
        if is_last:
            break
        time.sleep(PAUSE_S)
    print(number)


def consume(settings, path):
    own = {"group.id": "librdkafka", "auto.offset.reset": "earliest", "auto.commit.interval.ms": 500}
    # With automatic storing, librdkafka can commit past records that it has fetched but not delivered when it closes.
    consumer = Consumer(settings | own | {"enable.auto.offset.store": False})
    consumer.subscribe([TOPIC])
    with open(path, "ab", buffering=0) as file:
        while not is_stopping:
            message = consumer.poll(0.2)
            if message is not None and message.error():
                print(message.error(), file=sys.stderr)
            elif message is not None:
                file.write(message.value() + b"\n")
                consumer.store_offsets(message)
    consumer.close()


signal.signal(signal.SIGTERM, stop)
{"produce": produce, "consume": consume}[sys.argv[2]](json.loads(sys.argv[1]), sys.argv[3])
