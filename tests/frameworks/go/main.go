// The pipelines in Go. The first argument names one of them.
package main

import (
	"context"
	"log"
	"os"
	"slices"
	"strings"
	"time"
)

// soon replaces the default of a timer that only makes a run slow.
const soon = 50 * time.Millisecond

var (
	ctx      = context.Background()
	brokers  = strings.Split(os.Getenv("BELLWETHER_BOOTSTRAP"), ",")
	repaired = slices.Contains(os.Args, "--repaired")
)

func main() {
	pipelines := map[string]func(){"franz_go": withFranzGo, "kafka_go": withKafkaGo, "watermill": withWatermill}
	if len(os.Args) < 2 || pipelines[os.Args[1]] == nil {
		log.Fatalf("usage: %s franz_go|kafka_go|watermill [--repaired]", os.Args[0])
	}
	pipelines[os.Args[1]]()
}

// must exits on an error, as the examples of all three manuals do. The sweep then starts the pipeline again.
func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
