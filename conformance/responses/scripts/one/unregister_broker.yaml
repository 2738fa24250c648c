# UnregisterBroker (KIP-631).
- step: A broker that nobody knows
  UnregisterBroker 0: {brokerId: 7}
- step: A broker with a negative id
  UnregisterBroker 0: {brokerId: -1}
