"""Records one batch of JSON events in each codec, as librdkafka compresses and frames it: python record.py

Needs the confluent-kafka package. Figures from before and after a new recording are not comparable.
"""
import json
import random
import socket
import struct
from pathlib import Path

from confluent_kafka import Producer

EVENTS = 500
START_MS = 1_790_000_000_000


def make_events() -> list[str]:
    rng = random.Random(7)
    events = (
        {
            "id": f"{rng.getrandbits(128):032x}",
            "type": rng.choice(["page_view", "click", "purchase", "signup"]),
            "at": START_MS + 37 * index + rng.randrange(30),
            "user": {
                "id": rng.randrange(1_000_000),
                "country": rng.choice(["DE", "US", "IN", "BR"]),
                "plan": rng.choice(["free", "pro"]),
            },
            "page": f"/products/{rng.randrange(5000)}",
            "agent": f"Mozilla/5.0 (X11; Linux x86_64) Firefox/{rng.randrange(120, 140)}",
            "amount": rng.randrange(100_000) / 100,
        }
        for index in range(EVENTS)
    )
    return [json.dumps(event, separators=(",", ":")) for event in events]


def fetch_batch(host: str, port: int, topic: str) -> bytes:
    """Sends a Fetch request of version 4 for partition 0, because a consumer would decompress the batch."""
    request = struct.pack(">hhih iiiib", 1, 4, 0, 0, -1, 0, 0, 2**20, 0)
    request += struct.pack(f">ih{len(topic)}s iiqi", 1, len(topic), topic.encode(), 1, 0, 0, 2**20)
    with socket.create_connection((host, port)) as connection, connection.makefile("rb") as stream:
        connection.sendall(struct.pack(">i", len(request)) + request)
        response = stream.read(int.from_bytes(stream.read(4), "big"))
    # The records are the last field.
    return response[struct.calcsize(f">iiih{len(topic)}s iihqqii") :]


for codec in ["lz4", "snappy", "zstd", "gzip"]:
    producer = Producer({"test.mock.num.brokers": 1, "compression.type": codec, "linger.ms": 1000})
    [broker] = producer.list_topics(codec).brokers.values()
    for index, event in enumerate(make_events()):
        producer.produce(codec, event, partition=0, timestamp=START_MS + index // 100)
    producer.flush()
    Path(__file__).with_name(f"{codec}.bin").write_bytes(fetch_batch(broker.host, broker.port, codec))
