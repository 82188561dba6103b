"""Produces at a fixed rate and prints latency percentiles in milliseconds, as one line of JSON.

Usage: open-loop.py BOOTSTRAP_SERVERS TOPIC PARTITIONS RECORD_BYTES RECORDS_PER_SECOND SECONDS

Latency is measured from the planned send time, so a stall counts against every record that was due during it.
"""

import gc
import json
import math
import sys
import time
from array import array
from functools import partial

from confluent_kafka import Producer

DELIVERY_TIMEOUT_S = 60

servers, topic = sys.argv[1:3]
partitions, record_bytes, rate = map(int, sys.argv[3:6])
count = math.ceil(rate * float(sys.argv[6]))
value = b"x" * record_bytes
latencies = array("d", [0]) * count
producer = Producer(
    {
        "bootstrap.servers": servers,
        "acks": "all",
        "enable.idempotence": True,
        "linger.ms": 1,
        "socket.nagle.disable": True,
        "message.timeout.ms": DELIVERY_TIMEOUT_S * 1000,
        # A stalled broker must not block the producer.
        "queue.buffering.max.messages": 0,
    }
)


def require_delivered(error, _message):
    if error is not None:
        raise RuntimeError(f"delivery failed: {error}")


def record_latency(index, error, message):
    require_delivered(error, message)
    latencies[index] = time.perf_counter() - start - (index + 1) / rate


def flush():
    remaining = producer.flush(DELIVERY_TIMEOUT_S)
    if remaining > 0:
        raise RuntimeError(f"{remaining} records were not delivered within {DELIVERY_TIMEOUT_S} s")


def percentile_ms(ordered, share):
    return round(ordered[int(len(ordered) * share)] * 1000, 3)


# Connect to every leader and obtain a producer id before the clock starts.
for partition in range(partitions):
    producer.produce(topic, value, partition=partition, on_delivery=require_delivered)
flush()

# A garbage collection pause would be counted as broker latency.
gc.disable()
start = time.perf_counter()
sent = 0
while sent < count:
    due = min(count, int((time.perf_counter() - start) * rate))
    while sent < due:
        producer.produce(topic, value, key=b"%d" % sent, on_delivery=partial(record_latency, sent))
        sent += 1
    producer.poll(0.001)
flush()

overall = sorted(latencies)
result = {name: percentile_ms(overall, share) for name, share in (("p50", 0.5), ("p99", 0.99))}
result["p99BySecond"] = [percentile_ms(sorted(latencies[at : at + rate]), 0.99) for at in range(0, count, rate)]
print(json.dumps(result))
