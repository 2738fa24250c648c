package main

// unsavedBatch charges two orders at a time, but commits each when it arrives. A crash loses the order that waits.
func unsavedBatch() {
	consumer, batch := newConsumer(), [][]byte{}
	for order := range orders(consumer) {
		batch = append(batch, order.Value)
		isFull := order.Offset%2 == 1
		if isFull {
			for _, waiting := range batch {
				charge(waiting)
			}
			batch = nil
		}
		if isFull || !repaired {
			commit(consumer, order)
		}
	}
}
