package main

// memoryFilter keeps the orders that it has charged in memory, so a restart forgets them.
func memoryFilter() {
	consumer, charged := newConsumer(), map[string]bool{}
	for order := range orders(consumer) {
		isKnown := charged[string(order.Value)]
		if repaired {
			isKnown = isCharged(order.Value)
		}
		if !isKnown {
			charge(order.Value)
			charged[string(order.Value)] = true
		}
		commit(consumer, order)
	}
}
