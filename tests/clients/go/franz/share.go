package main

import (
	"context"
	"fmt"
	"os"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"bellwether/clients/contract"
)

// outcomes holds, for each partition, whether all acknowledgements since the last look were confirmed.
type outcomes struct {
	mutex     sync.Mutex
	confirmed map[int32]bool
}

func (o *outcomes) add(_ *kgo.Client, results kgo.ShareAckResults) {
	o.mutex.Lock()
	defer o.mutex.Unlock()
	for _, result := range results {
		before, known := o.confirmed[result.Partition]
		o.confirmed[result.Partition] = result.Err == nil && (before || !known)
		if result.Err != nil {
			fmt.Fprintln(os.Stderr, "accept:", result.Err)
		}
	}
}

func (o *outcomes) take() map[int32]bool {
	o.mutex.Lock()
	defer o.mutex.Unlock()
	taken := o.confirmed
	o.confirmed = map[int32]bool{}
	return taken
}

// share is a member of a share group.
func share(a contract.Arguments) error {
	told := contract.Context()
	answers := outcomes{confirmed: map[int32]bool{}}
	client, err := kgo.NewClient(options(a,
		kgo.ShareGroup(a.Group),
		kgo.ConsumeTopics(a.Topic),
		kgo.FetchMaxWait(50*time.Millisecond),
		kgo.ShareAckCallback(answers.add),
	)...)
	if err != nil {
		return err
	}
	defer client.Close()
	for told.Err() == nil {
		contract.Tell("poll")
		contract.Flush()
		records := client.PollFetches(told).Records()
		for _, record := range records {
			contract.Tell("delivered", record.Partition, record.Offset, string(record.Value))
		}
		contract.HoldOpen()
		var accepted []*kgo.Record
		for _, record := range records {
			if record.Offset%10 == 0 && record.DeliveryCount() == 1 {
				record.Ack(kgo.AckRelease)
			} else {
				record.Ack(kgo.AckAccept)
				accepted = append(accepted, record)
			}
		}
		if err := client.FlushAcks(context.Background()); err != nil {
			return err
		}
		confirmed := answers.take()
		for _, record := range accepted {
			if confirmed[record.Partition] {
				contract.Tell("accepted", record.Partition, record.Offset)
			}
		}
	}
	return nil
}
