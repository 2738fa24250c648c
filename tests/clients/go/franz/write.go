package main

import (
	"bufio"
	"context"
	"errors"
	"log"
	"os"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"

	"bellwether/clients/contract"
)

// write runs a producer that writes the batches on standard input.
func write(a contract.Arguments) error {
	// With the default compression, a record that is too large would fit.
	opts := options(a, kgo.DefaultProduceTopic(a.Topic), kgo.ProducerBatchCompression(kgo.NoCompression()))
	if a.TransactionalID != "" {
		opts = append(opts, kgo.TransactionalID(a.TransactionalID))
	}
	client, err := kgo.NewClient(opts...)
	if err != nil {
		return err
	}
	defer client.Close()
	contract.Tell("ready")
	contract.Flush()
	lines := bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		words := strings.Fields(lines.Text())
		command, size := words[0], contract.Number(words[1])
		var records []*kgo.Record
		for _, number := range words[2:] {
			value := strings.Repeat("0", size-len(number)) + number
			records = append(records, kgo.KeyStringRecord("key-"+number, value))
		}
		var results kgo.ProduceResults
		if command == "send" {
			results = client.ProduceSync(context.Background(), records...)
		} else if results, err = sendInTransaction(client, records, command); err != nil {
			return err
		}
		for _, result := range results {
			number := contract.Number(strings.TrimPrefix(string(result.Record.Key), "key-"))
			contract.Settled(number, result.Record.Partition, result.Record.Offset, result.Err)
		}
		contract.Flush()
	}
	return lines.Err()
}

// sendInTransaction returns the results of the records, which all fail unless the transaction is committed. An error is
// fatal.
func sendInTransaction(client *kgo.Client, records []*kgo.Record, command string) (kgo.ProduceResults, error) {
	ctx := context.Background()
	if err := client.BeginTransaction(); err != nil {
		return nil, err
	}
	results := client.ProduceSync(ctx, records...)
	reason := results.FirstErr()
	if reason == nil && command == "abort" {
		reason = errors.New("aborted")
	}
	if reason == nil {
		reason = client.EndTransaction(ctx, kgo.TryCommit)
		if reason == nil {
			return results, nil
		}
		log.Print("commit: ", reason)
	}
	for i := range results {
		results[i].Err = reason
	}
	// After a fatal error this fails too.
	return results, client.EndTransaction(ctx, kgo.TryAbort)
}
