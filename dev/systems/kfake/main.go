// Starts brokers of kfake, prints their addresses, and runs until it is killed.
package main

import (
	"flag"
	"fmt"
	"log"
	"os"
	"os/signal"
	"strings"

	"github.com/twmb/franz-go/pkg/kfake"
)

func main() {
	brokers := flag.Int("brokers", 3, "the number of brokers")
	flag.Parse()
	cluster, err := kfake.NewCluster(kfake.NumBrokers(*brokers))
	if err != nil {
		log.Fatal(err)
	}
	defer cluster.Close()
	fmt.Println("ready bootstrap=" + strings.Join(cluster.ListenAddrs(), ","))
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, os.Interrupt)
	<-stop
}
