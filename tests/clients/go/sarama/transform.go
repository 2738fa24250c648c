package main

import (
	"bytes"
	"log"
	"sync"
	"time"

	"github.com/IBM/sarama"

	"bellwether/clients/contract"
)

// transform runs a processor.
func transform(a contract.Arguments) error {
	config := memberSettings(a)
	config.Consumer.IsolationLevel = sarama.ReadCommitted
	config.Consumer.Group.Rebalance.Retry.Backoff = 50 * time.Millisecond
	client, err := sarama.NewClient(a.Bootstrap, config)
	if err != nil {
		return err
	}
	defer client.Close()
	a.Idempotent = true
	config = producerSettings(a)
	config.Producer.Transaction.ID = a.TransactionalID
	config.Producer.Transaction.Timeout = a.Timeout
	config.Producer.Transaction.Retry.Max = 500
	config.Producer.Transaction.Retry.Backoff = 20 * time.Millisecond
	producer, err := sarama.NewSyncProducer(a.Bootstrap, config)
	if err != nil {
		return err
	}
	defer producer.Close()
	return runInGroup(a, client, &processor{args: a, producer: producer})
}

// processor handles each partition in its own goroutine. They take turns with the one producer.
type processor struct {
	args         contract.Arguments
	mutex        sync.Mutex
	producer     sarama.SyncProducer
	transactions int
}

func (*processor) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (*processor) Cleanup(sarama.ConsumerGroupSession) error { return nil }

// ConsumeClaim ends the session if a transaction fails. The next session starts at the committed offsets.
func (p *processor) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	membership := sarama.NewConsumerGroupMetadataFromSession(session, p.args.Group, nil)
	for first := range claim.Messages() {
		inputs := []*sarama.ConsumerMessage{first}
		for range len(claim.Messages()) {
			inputs = append(inputs, <-claim.Messages())
		}
		for committed := false; !committed; {
			var err error
			if committed, err = p.transact(inputs, membership); err != nil {
				return err
			}
		}
	}
	return nil
}

// transact processes the inputs in one transaction, and returns whether it was committed.
func (p *processor) transact(inputs []*sarama.ConsumerMessage, membership *sarama.ConsumerGroupMetadata) (bool, error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if err := p.producer.BeginTxn(); err != nil {
		log.Fatal("begin: ", err)
	}
	p.transactions++
	err := p.write(inputs, membership)
	if err == nil && p.transactions%contract.AbortEvery != 0 {
		if err = p.producer.CommitTxn(); err == nil {
			return true, nil
		}
	}
	if fatal := p.producer.AbortTxn(); fatal != nil {
		log.Fatalf("abort after %v: %v", err, fatal)
	}
	return false, err
}

func (p *processor) write(inputs []*sarama.ConsumerMessage, membership *sarama.ConsumerGroupMetadata) error {
	var outputs []*sarama.ProducerMessage
	for _, input := range inputs {
		outputs = append(outputs, &sarama.ProducerMessage{
			Topic:     p.args.Output,
			Partition: int32(input.Offset % int64(p.args.Partitions)),
			Value:     sarama.ByteEncoder(bytes.ToUpper(input.Value)),
		})
	}
	if err := p.producer.SendMessages(outputs); err != nil {
		return err
	}
	contract.HoldOpen()
	return p.producer.AddMessageToTxnWithGroupMetadata(inputs[len(inputs)-1], membership, nil)
}
