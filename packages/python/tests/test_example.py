from confluent_kafka import Producer


def test_the_producer_retries(kafka):
    kafka.topic("orders")
    fault = kafka.fault("error", api="Produce", error="NOT_ENOUGH_REPLICAS", times=2)
    producer = Producer({"bootstrap.servers": kafka.address})
    producer.produce("orders", b"one")
    producer.flush()
    kafka.wait("struck", fault=fault, times=2)
