//! A Kafka broker for your tests, which fails when you tell it to.
