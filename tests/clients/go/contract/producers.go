package contract

import (
	"bufio"
	"os"
	"strconv"
	"strings"
	"time"
)

// Scripted is a producer of the mode `producers`.
type Scripted interface {
	// Send queues a record, and calls settled with its result.
	Send(value []byte, partition int32, settled func(error))
	Close()
}

// Opening holds the words of the command `open`.
type Opening struct {
	Topic     string
	Bootstrap []string
	Timeout   time.Duration
	Settings  map[string]string
}

// Producers returns the mode in which producers follow commands on standard input. Each producer has a goroutine,
// because opening one and sending with it can block.
func Producers(open func(Opening) (Scripted, error)) func(Arguments) error {
	return func(Arguments) error {
		Flush()
		queues := map[string]chan []string{}
		lines := bufio.NewScanner(os.Stdin)
		for lines.Scan() {
			words := strings.Fields(lines.Text())
			switch name := words[1]; words[0] {
			case "open":
				queues[name] = make(chan []string, 100)
				go follow(open, opening(name, words[2:]), queues[name])
			case "send":
				queues[name] <- words[2:]
			default:
				close(queues[name])
				delete(queues, name)
			}
		}
		return lines.Err()
	}
}

// Number parses a number in a command. The harness sends only valid numbers.
func Number(text string) int {
	number, err := strconv.Atoi(text)
	if err != nil {
		panic(err)
	}
	return number
}

func opening(name string, words []string) Opening {
	settings := map[string]string{}
	for _, pair := range words[2:] {
		key, value, _ := strings.Cut(pair, "=")
		settings[key] = value
	}
	return Opening{name, strings.Split(words[0], ","), time.Duration(Number(words[1])) * time.Millisecond, settings}
}

func follow(open func(Opening) (Scripted, error), o Opening, sends <-chan []string) {
	producer, err := open(o)
	if err != nil {
		tellNow("rejected", o.Topic, err.Error())
		return
	}
	defer producer.Close()
	tellNow("opened", o.Topic)
	for records := range sends {
		for _, record := range records {
			number, partition, _ := strings.Cut(record, ":")
			producer.Send([]byte(number), int32(Number(partition)), func(err error) {
				var reason any
				if err != nil {
					reason = err.Error()
				}
				tellNow("settled", o.Topic, Number(number), reason)
			})
		}
		tellNow("queued", o.Topic)
	}
}

func tellNow(what ...any) {
	Tell(what...)
	Flush()
}
