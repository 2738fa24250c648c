package bellwether

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"sync"
	"time"
)

const version = "0.2.0"

const (
	startTimeout = time.Minute
	stopTimeout  = 10 * time.Second
	logBytes     = 64 * 1024

	warningPrefix = " WARN "
	tokenVariable = "BELLWETHER_CONTROL_TOKEN"
)

var readyLine = regexp.MustCompile(
	`^ready bootstrap=(\S+) .*control=(\S+)(?:.* schema-registry=(\S+))?(?:.* token=(\S+))?`)

var versionField = regexp.MustCompile(` version=(\S+)`)

var listenerField = regexp.MustCompile(` listener=([^:]+):([^:]+):(\S+)`)

// listener is one of several listeners for clients.
type listener struct{ name, protocol, address string }

// child is a broker that ends when its standard input closes, and therefore with this process.
type child struct {
	address, control string
	registryURL      string
	listeners        []listener
	warnings         []string
	process          *os.Process
	stdin            io.Closer
	ended            chan struct{}
	log              tail
	// token is the control token. The child keeps the one that it inherits, even if the variable changes.
	token string
}

func startChild(ctx context.Context, binary string, args []string) (*child, error) {
	c := &child{ended: make(chan struct{}), token: strings.TrimSpace(os.Getenv(tokenVariable))}
	if strings.ContainsFunc(c.token, func(r rune) bool { return r < ' ' || r > '~' }) {
		return nil, fmt.Errorf("%s must be printable ASCII", tokenVariable)
	}
	command := exec.Command(binary, args...)
	command.Stderr, command.WaitDelay = &c.log, stopTimeout
	stdout, err := command.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if c.stdin, err = command.StdinPipe(); err != nil {
		return nil, err
	}
	if err := command.Start(); err != nil {
		return nil, fmt.Errorf("%w; set BELLWETHER_BINARY to the path of the binary or the jar", err)
	}
	c.process = command.Process
	go func() {
		// The log says more than the exit status.
		_ = command.Wait()
		close(c.ended)
	}()

	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	keep := context.AfterFunc(ctx, c.stop)
	lines := bufio.NewScanner(stdout)
	for lines.Scan() && strings.HasPrefix(lines.Text(), warningPrefix) {
		c.warnings = append(c.warnings, strings.TrimPrefix(lines.Text(), warningPrefix))
	}
	if !keep() {
		c.stop()
		return nil, fmt.Errorf("%s did not become ready: %w\n%s", binary, ctx.Err(), &c.log)
	}
	ready := readyLine.FindStringSubmatch(lines.Text())
	if ready == nil {
		c.stop()
		return nil, fmt.Errorf("%s did not become ready:\n%s", binary, &c.log)
	}
	if err := checkVersion(binary, lines.Text()); err != nil {
		c.stop()
		return nil, err
	}
	c.address, c.control, c.registryURL = ready[1], ready[2], ready[3]
	for _, field := range listenerField.FindAllStringSubmatch(lines.Text(), -1) {
		c.listeners = append(c.listeners, listener{name: field[1], protocol: field[2], address: field[3]})
	}
	// A proxy with credentials makes up a token, unless it has inherited one.
	if ready[4] != "" {
		c.token = ready[4]
	}
	return c, nil
}

// checkVersion refuses a binary of another version, whose responses may lack fields that this module reads.
func checkVersion(binary, line string) error {
	actual := "an older build"
	if field := versionField.FindStringSubmatch(line); field != nil {
		if field[1] == version {
			return nil
		}
		actual = "version " + field[1]
	}
	return fmt.Errorf("this package needs bellwether %s, but %s is %s; BELLWETHER_BINARY names another",
		version, binary, actual)
}

func (c *child) running() bool {
	select {
	case <-c.ended:
		return false
	default:
		return true
	}
}

// stop ignores errors, which mean that the process is already ending.
func (c *child) stop() {
	_ = c.stdin.Close()
	kill := time.AfterFunc(stopTimeout, func() { _ = c.process.Kill() })
	defer kill.Stop()
	<-c.ended
}

// tail keeps the end of what is written to it.
type tail struct {
	mutex sync.Mutex
	bytes []byte
}

func (t *tail) Write(more []byte) (int, error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.bytes = append(t.bytes, more...)
	t.bytes = t.bytes[max(0, len(t.bytes)-logBytes):]
	return len(more), nil
}

func (t *tail) String() string {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	return string(t.bytes)
}
