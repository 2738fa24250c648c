package main

import (
	"bufio"
	"context"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	bw "bellwether"
	"github.com/twmb/franz-go/pkg/kgo"
)

// shared exists only in the processes that fail on purpose.
var shared *bw.Broker

func TestMain(m *testing.M) {
	if os.Getenv("FAIL_WITH") == "" {
		m.Run()
		return
	}
	var err error
	if shared, err = bw.Start(context.Background(), bw.Options{Topics: []string{"orders", "invoices"}}); err != nil {
		panic(err)
	}
	shared.Run(m)
}

// TestOnPurpose fails in the way that FAIL_WITH names. The tests below run it in a new process.
func TestOnPurpose(t *testing.T) {
	way := os.Getenv("FAIL_WITH")
	switch way {
	case "":
		t.Skip("other tests run this one")
	case "For":
		shared.For(t)
	case "Explain":
		writeTo(t, shared, "invoices")
		time.Sleep(50 * time.Millisecond)
		shared.Explain(t)
	case "panic":
		writeTo(t, bw.New(t, withOrders).Broker, "orders")
		panic("on purpose")
	case "timeout":
		writeTo(t, bw.New(t, withOrders).Broker, "orders")
		time.Sleep(time.Hour)
	}
	writeTo(t, shared, "orders")
	t.Fail()
}

func TestAFailureShowsOneReport(t *testing.T) {
	for _, way := range []string{"For", "Explain", "TestMain", "panic"} {
		t.Run(way, func(t *testing.T) {
			output, err := onPurpose(way, "0").CombinedOutput()
			contains(t, err, "exit status")
			equal(t, strings.Count(string(output), "Kafka report:"), 1)
			_, report, _ := strings.Cut(string(output), "Kafka report:")
			contains(t, report, "orders")
			if way == "Explain" {
				equal(t, strings.Contains(report, "invoices"), false)
			}
		})
	}
}

func TestATestThatHangsShowsTheReportBeforeTheTimeout(t *testing.T) {
	output, _ := onPurpose("timeout", "0", "-test.timeout=4s").CombinedOutput()
	contains(t, string(output), "TestOnPurpose is about to time out. Kafka report:")
}

func TestTheVariableKeepsTheBrokerAsItIs(t *testing.T) {
	command := onPurpose("For", "1")
	stderr, err := command.StderrPipe()
	equal(t, err, nil)
	equal(t, command.Start(), nil)
	defer command.Wait()
	defer command.Process.Kill()
	var shown string
	for lines := bufio.NewScanner(stderr); !strings.Contains(shown, "Ctrl-C") && lines.Scan(); {
		shown += lines.Text() + "\n"
	}
	contains(t, shown, "Kafka report:")
	time.Sleep(200 * time.Millisecond)
	page := regexp.MustCompile(`http://\S+/`).FindString(shown)
	response, err := http.Get(page + "records?topic=orders&all=true&count=1&timeout_ms=1000")
	equal(t, err, nil)
	defer response.Body.Close()
	equal(t, response.StatusCode, http.StatusOK)
}

func onPurpose(way, keep string, args ...string) *exec.Cmd {
	command := exec.Command(os.Args[0], append(args, "-test.run=^TestOnPurpose$")...)
	command.Env = append(os.Environ(), "FAIL_WITH="+way, "BELLWETHER_KEEP="+keep)
	return command
}

func writeTo(t *testing.T, kafka *bw.Broker, topic string) {
	client, err := kgo.NewClient(kgo.SeedBrokers(kafka.Brokers()...), kgo.DefaultProduceTopic(topic))
	equal(t, err, nil)
	defer client.Close()
	equal(t, client.ProduceSync(t.Context(), kgo.StringRecord("one")).FirstErr(), nil)
}
