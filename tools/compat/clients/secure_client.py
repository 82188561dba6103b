"""Produces and consumes one record with confluent-kafka per input line.

An input line has tab-separated name=value pairs: bootstrap, protocol, topic and, as needed, ca, certificate, key,
mechanism, user, password and token. Each output line has the outcome, a tab, and the client's error message.
"""

import sys
import time

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer, TopicPartition

SECONDS_MAX = 10
LIBRDKAFKA = {
    "bootstrap": "bootstrap.servers",
    "protocol": "security.protocol",
    "ca": "ssl.ca.location",
    "certificate": "ssl.certificate.location",
    "key": "ssl.key.location",
    "mechanism": "sasl.mechanism",
    "user": "sasl.username",
    "password": "sasl.password",
}
OUTCOMES = {
    "Unsupported SASL mechanism": "mechanism rejected",
    "not valid in current SASL state": "illegal SASL state",
    # librdkafka reports a host name mismatch with the same message.
    "certificate verify failed": "server not trusted",
    " alert ": "rejected in the TLS handshake",
}


class Failed(Exception):
    """The first error that librdkafka reported."""


def main():
    for line in sys.stdin:
        case = dict(field.split("=", 1) for field in line.rstrip("\n").split("\t"))
        try:
            there_and_back(case)
            outcome, words = "ok", ""
        except (Failed, KafkaException) as error:
            outcome, words = judge(error.args[0])
        print(outcome, " ".join(words.split()), sep="\t", flush=True)


def there_and_back(case):
    errors = []
    settings = {LIBRDKAFKA[name]: value for name, value in case.items() if name in LIBRDKAFKA}
    settings |= {"error_cb": errors.append, "log_level": 0, "reconnect.backoff.ms": 500}
    if "token" in case:
        settings["oauth_cb"] = lambda _: (case["token"], time.time() + 3600)
    value = str(time.time_ns())
    delivered = []
    producer = Producer(settings)
    producer.produce(case["topic"], value, partition=0, on_delivery=lambda *report: delivered.append(report))
    wait_for(delivered, errors, lambda: producer.poll(0.1))
    error, record = delivered[0]
    if error is not None:
        raise Failed(error)
    read = []
    consumer = Consumer({**settings, "group.id": "secure"})
    consumer.assign([TopicPartition(case["topic"], 0, record.offset())])
    wait_for(read, errors, lambda: read.extend(consumer.consume(1, 0.1)))
    consumer.close()
    if read[0].error() is not None:
        raise Failed(read[0].error())
    if read[0].value().decode() != value:
        raise Failed("consumed a different record")


def wait_for(responses, errors, poll):
    deadline = time.monotonic() + SECONDS_MAX
    while not responses:
        poll()
        # "All brokers are down" is only a consequence, and does not give the cause.
        for error in errors:
            if error.code() != KafkaError._ALL_BROKERS_DOWN:
                raise Failed(error)
        if time.monotonic() > deadline:
            raise Failed("no response")


def judge(error):
    if isinstance(error, str):
        return error, ""
    words = error.str()
    for part, outcome in OUTCOMES.items():
        if part in words:
            return outcome, words
    if error.code() == KafkaError._AUTHENTICATION:
        return "authentication failed", words
    if error.code() in (KafkaError._TRANSPORT, KafkaError._SSL):
        return "disconnected", words
    return error.name(), words


main()
