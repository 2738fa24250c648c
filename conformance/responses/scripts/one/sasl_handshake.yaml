# SaslHandshake on a listener without SASL, where a client counts as authenticated already.
- step: A mechanism that Kafka knows
  SaslHandshake all: {mechanism: PLAIN}
- step: One that nobody knows
  SaslHandshake all: {mechanism: NOTHING}
- step: An empty one
  SaslHandshake all: {mechanism: ""}
- step: Null closes the connection
  SaslHandshake all: {mechanism: null}
