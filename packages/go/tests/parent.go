// This program starts a broker, prints its process id and the milliseconds to ready, and waits to be killed.
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"os"
	"time"

	"bellwether"
)

func main() {
	began := time.Now()
	broker, err := bellwether.Start(context.Background(), bellwether.Options{})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(broker.PID(), time.Since(began).Milliseconds())
	_, _ = io.ReadAll(os.Stdin)
}
