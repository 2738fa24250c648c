//! Kafka's command-line tools, as health checks and set-up scripts call them.
