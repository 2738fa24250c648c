package main

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kgo"
)

// readUncommitted writes invoices in transactions, and then charges them. By default a consumer also gets the records of
// aborted transactions.
func readUncommitted() {
	producer := newTransactional()
	for number := 1; number <= 4; number++ {
		for invoiceInTransaction(producer, fmt.Append(nil, "order-", number)) != nil {
			producer.Close()
			producer = newTransactional()
		}
	}
	level := kgo.ReadUncommitted()
	if repaired {
		level = kgo.ReadCommitted()
	}
	for invoice := range orders(newClient(kgo.ConsumeTopics("invoices"), kgo.FetchIsolationLevel(level))) {
		charge(invoice.Value)
		if string(invoice.Value) == "order-4" {
			return
		}
	}
}
