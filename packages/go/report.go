package bellwether

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
	"testing"
	"time"
)

// The report is printed this long before go test ends the process for its -timeout.
const beforeTimeout = time.Second

// Report explains a failed test, with the likely cause first.
func (b *Broker) Report(ctx context.Context) (string, error) { return b.report(ctx, time.Time{}) }

// Explain shows the report if the test fails. The report covers what clients do from now on, so this suits tests that
// share a broker without a reset. Tests that use [New] or [Broker.For] do not need it.
func (b *Broker) Explain(t testing.TB) { t.Cleanup(b.watch(t, time.Now())) }

// Run runs the tests in TestMain, and returns their exit code. If they fail, it prints the report, unless a test has
// shown its own.
func (b *Broker) Run(m *testing.M) int {
	code := m.Run()
	if code != 0 && !b.hasExplained.Load() {
		b.explain(time.Time{}, func(report string) { fmt.Println(report) })
	}
	return code
}

// report covers the time since the start or the last reset, if since is zero.
func (b *Broker) report(ctx context.Context, since time.Time) (string, error) {
	path := "/timeline"
	if !since.IsZero() {
		path += fmt.Sprint("?since_ms=", since.UnixMilli())
	}
	result, err := call[struct{ Report []string }](ctx, b, http.MethodGet, path, nil)
	return strings.Join(result.Report, "\n"), err
}

// watch returns the function that must run when the test ends. It logs the report if the test has failed.
func (b *Broker) watch(t testing.TB, since time.Time) (atEnd func()) {
	cancel := b.reportBeforeTimeout(t, since)
	return func() {
		cancel()
		if t.Failed() || isPanicking() {
			b.explain(since, func(report string) { t.Logf("%s", report) })
		}
	}
}

// reportBeforeTimeout covers a test that hangs, because no cleanup runs after a timeout.
func (b *Broker) reportBeforeTimeout(t testing.TB, since time.Time) (cancel func()) {
	test, ok := t.(*testing.T)
	if !ok {
		return func() {}
	}
	deadline, ok := test.Deadline()
	if !ok {
		return func() {}
	}
	timer := time.AfterFunc(time.Until(deadline)-beforeTimeout, func() {
		if report, _ := b.report(context.Background(), since); report != "" {
			fmt.Printf("%s is about to time out. Kafka report:\n%s\n", t.Name(), report)
		}
	})
	return func() { timer.Stop() }
}

// explain shows the report, unless it is empty. With BELLWETHER_KEEP, it first waits for Ctrl-C.
func (b *Broker) explain(since time.Time, show func(report string)) {
	report, err := b.report(context.Background(), since)
	if err != nil {
		// The test's own failure matters more.
		return
	}
	b.hasExplained.Store(true)
	if report != "" {
		report = "Kafka report:\n" + report
		show(report)
	}
	if keep := os.Getenv("BELLWETHER_KEEP"); keep != "" && keep != "0" {
		const notice = "\n%s\nBELLWETHER_KEEP: the broker's page is at http://%s/ until you press Ctrl-C.\n"
		showAtOnce(fmt.Sprintf(notice, report, b.Control()))
		// Ctrl-C also ends the broker, so this returns even if the code under test handles the signal.
		<-b.child.ended
	}
}

// showAtOnce also writes to the terminal, because go test holds back the output of a list of packages.
func showAtOnce(text string) {
	fmt.Fprint(os.Stderr, text)
	if info, err := os.Stderr.Stat(); err == nil && info.Mode()&os.ModeCharDevice != 0 {
		return
	}
	name := "/dev/tty"
	if runtime.GOOS == "windows" {
		name = "CONOUT$"
	}
	if terminal, err := os.OpenFile(name, os.O_WRONLY, 0); err == nil {
		defer terminal.Close()
		fmt.Fprint(terminal, text)
	}
}

// isPanicking reads the stack, because a test that panics counts as failed only after its cleanups have run.
func isPanicking() bool { return strings.Contains(string(debug.Stack()), "\npanic(") }
