package main

// seenTooSoon marks an order as seen before its invoice is written, so the retry of a failed write skips it.
func seenTooSoon() {
	consumer, seen := newConsumer(), map[string]bool{}
	invoice := func(order []byte) error {
		if seen[string(order)] {
			return nil
		}
		if !repaired {
			seen[string(order)] = true
		}
		if err := sendInvoice(consumer, order); err != nil {
			return err
		}
		seen[string(order)] = true
		return nil
	}
	for order := range orders(consumer) {
		for invoice(order.Value) != nil {
		}
		commit(consumer, order)
	}
}
