// Package contract is the shared code of the Go client programs: arguments, records and output (see ../../README.md).
package contract

import (
	"bufio"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"runtime/debug"
	"strings"
	"sync"
	"time"
)

// Arguments are the command-line arguments of all client programs.
type Arguments struct {
	Mode, Topic, Values, Compression string
	Group, Protocol                  string
	Bootstrap                        []string
	Partitions, Count, Size          int
	Gate, SecondGate                 int
	Idempotent                       bool
	Seconds                          float64
	Output, TransactionalID          string
	Session, Timeout                 time.Duration
	Name, Instance, Assignor         string
	Isolation, Backoffs              string
	RebalanceTimeout, MetadataAge    time.Duration
	Login                            Login
}

// Read parses the command line.
func Read() Arguments {
	var a Arguments
	flag.StringVar(&a.Mode, "mode", "", "produce, consume, member, transform or attempt")
	bootstrap := flag.String("bootstrap", "", "host:port,host:port")
	flag.StringVar(&a.Topic, "topic", "", "the topic")
	flag.IntVar(&a.Partitions, "partitions", 0, "number of partitions")
	flag.IntVar(&a.Count, "records", 0, "number of records to write")
	flag.StringVar(&a.Values, "values", "", "file with the concatenated values")
	flag.IntVar(&a.Size, "size", 1024, "size of a value in bytes")
	flag.StringVar(&a.Compression, "compression", "none", "none, gzip, snappy, lz4 or zstd")
	idempotence := flag.String("idempotence", "off", "on or off")
	flag.IntVar(&a.Gate, "gate", 0, "number of the record before which to wait for a line on standard input")
	flag.IntVar(&a.SecondGate, "second-gate", 0, "number of the record before which to wait for a second line")
	flag.Float64Var(&a.Seconds, "seconds", 0, "time over which to spread the records after the first gate")
	flag.StringVar(&a.Group, "group", "", "group id of a member")
	flag.StringVar(&a.Protocol, "protocol", "classic", "group protocol: classic or consumer")
	session := flag.Int("session", 3000, "session timeout in ms (classic protocol)")
	flag.StringVar(&a.Output, "output", "", "the topic to which a processor writes")
	flag.StringVar(&a.TransactionalID, "transactional-id", "", "transactional id of a processor")
	timeout := flag.Int("timeout", 5000, "transaction timeout in ms")
	flag.StringVar(&a.Name, "name", "", "client id")
	flag.StringVar(&a.Instance, "instance", "", "instance id of a static member")
	flag.StringVar(&a.Assignor, "assignor", "", "eager or cooperative (classic protocol)")
	flag.StringVar(&a.Isolation, "isolation", "", "read_committed or read_uncommitted")
	flag.StringVar(&a.Backoffs, "backoffs", "short", "short, or default for those of the library")
	rebalanceTimeout := flag.Int("rebalance-timeout", 0, "rebalance timeout in ms")
	metadataAge := flag.Int("metadata-age", 0, "time between two refreshes of the metadata in ms")
	a.Login.defineFlags()
	flag.Parse()
	a.RebalanceTimeout = time.Duration(*rebalanceTimeout) * time.Millisecond
	a.MetadataAge = time.Duration(*metadataAge) * time.Millisecond
	a.Timeout = time.Duration(*timeout) * time.Millisecond
	a.Session = time.Duration(*session) * time.Millisecond
	a.Bootstrap = strings.Split(*bootstrap, ",")
	a.Idempotent = *idempotence == "on"
	return a
}

// Record is a record to write, with its number.
type Record struct {
	Number     int
	Partition  int32
	Key, Value []byte
	Headers    [][2]string
}

// Records calls write for each record. It waits at each gate for a line on standard input, and spreads the records
// after the first gate over Seconds.
func (a Arguments) Records(write func(Record)) error {
	file, err := os.Open(a.Values)
	if err != nil {
		return err
	}
	defer file.Close()
	values := bufio.NewReaderSize(file, 1<<20)
	input := bufio.NewReader(os.Stdin)
	var opened time.Time
	step := time.Duration(a.Seconds / float64(max(1, a.Count-a.Gate)) * float64(time.Second))
	for number := range a.Count {
		value := make([]byte, a.Size)
		if _, err := io.ReadFull(values, value); err != nil {
			return err
		}
		if a.Gate > 0 && number >= a.Gate {
			if number == a.Gate {
				waitAtGate(input)
				opened = time.Now()
			}
			if number == a.SecondGate {
				waitAtGate(input)
			}
			if ahead := time.Until(opened.Add(step * time.Duration(number-a.Gate))); ahead > 5*time.Millisecond {
				time.Sleep(ahead)
			}
		}
		write(Record{
			Number:    number,
			Partition: int32(number % a.Partitions),
			Key:       fmt.Appendf(nil, "key-%d", number),
			Value:     value,
			Headers:   [][2]string{{"number", fmt.Sprint(number)}, {"twice", "first"}, {"twice", "second"}},
		})
	}
	return nil
}

func waitAtGate(input *bufio.Reader) {
	open := make(chan struct{})
	go func() {
		input.ReadString('\n')
		close(open)
	}()
	for {
		Flush()
		select {
		case <-open:
			return
		case <-time.After(10 * time.Millisecond):
		}
	}
}

var (
	mutex sync.Mutex
	out   = bufio.NewWriterSize(os.Stdout, 1<<16)
)

// Tell prints one line.
func Tell(what ...any) {
	line, err := json.Marshal(what)
	if err != nil {
		panic(err)
	}
	mutex.Lock()
	defer mutex.Unlock()
	out.Write(append(line, '\n'))
}

// Flush writes buffered lines to standard output.
func Flush() {
	mutex.Lock()
	defer mutex.Unlock()
	out.Flush()
}

// Settled prints whether a record was acknowledged or failed.
func Settled(number int, partition int32, offset int64, err error) {
	if err != nil {
		Tell("failed", number, err.Error())
	} else {
		Tell("acknowledged", number, partition, offset)
	}
	// The harness follows the progress.
	if number%50 == 0 {
		Flush()
	}
}

// InRange prints the first offset of a partition, and the one after the last.
func InRange(partition int32, beginning, end int64) {
	Tell("range", partition, beginning, end)
	Flush()
}

// ReadRecord prints a record that was read.
func ReadRecord(partition int32, offset int64, key, value []byte, headers [][2]string) {
	if headers == nil {
		headers = [][2]string{}
	}
	Tell("read", partition, offset, string(key), crc32.ChecksumIEEE(value), len(value), headers)
}

// Process is a member's work on a record: it takes a while, and is done once the line is printed.
func Process(partition int32, offset int64, key, value []byte, headers [][2]string) {
	ReadRecord(partition, offset, key, value, headers)
	Flush()
	time.Sleep(2 * time.Millisecond)
}

// Assigned prints a member's partitions.
func Assigned(partitions []int32) {
	Tell("assigned", partitions)
	Flush()
}

// Committed prints an acknowledged commit.
func Committed(partition int32, offset int64) {
	Tell("committed", partition, offset)
	Flush()
}

// Lag prints the committed offset and the end of a partition, as reported to the client.
func Lag(partition int32, committed, end int64) {
	Tell("lag", partition, committed, end)
}

// AbortEvery makes a processor abort every n-th transaction.
const AbortEvery = 10

// HoldOpen prints that a transaction has written its output, and keeps it open for a moment.
func HoldOpen() {
	Tell("open")
	Flush()
	time.Sleep(50 * time.Millisecond)
}

// Context returns a context that is cancelled when standard input ends.
func Context() context.Context {
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		<-UntilTold()
		cancel()
	}()
	return ctx
}

// UntilTold returns a channel that is closed when standard input ends: the harness has seen everything that it was
// waiting for.
func UntilTold() <-chan struct{} {
	told := make(chan struct{})
	go func() {
		io.Copy(io.Discard, os.Stdin)
		close(told)
	}()
	return told
}

// Modes holds the functions of a program, by the values of --mode.
type Modes map[string]func(Arguments) error

// Run runs the requested mode, and exits with 1 if it fails.
func Run(versions string, modes Modes) {
	a := Read()
	Tell("versions", versions)
	err := modes[a.Mode](a)
	if err == nil {
		Tell("done")
	}
	Flush()
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// Version returns the version of a module linked into this program.
func Version(path string) string {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, module := range info.Deps {
			if module.Path == path {
				return module.Version
			}
		}
	}
	return "of an unknown version"
}
