package bellwether

import (
	"context"
	"fmt"
	"net/http"
	"runtime"
	"strings"
	"sync"
	"testing"
)

// The broker gets this many bytes of a run's output.
const outputBytes = 8000

// SweepOptions describe a sweep and its broker, which has three nodes by default.
type SweepOptions struct {
	Options
	// Depth is the number of faults in a run: 1, which is the default, or 2.
	Depth int
	// AllPoints tries every fault at every request, instead of sampling similar requests.
	AllPoints bool
	// Expect has "exactly-once" or "at-least-once" for each topic that must be as in the run without faults.
	Expect map[string]string
	// Spare has the prefixes of the client ids that get no faults.
	Spare []string
	// Ignore has the fields of JSON keys and values that Expect ignores, at any depth. @key and @value ignore all of one.
	Ignore []string
	// Inputs has the topics to which the test writes its input. Writes to them get no faults.
	Inputs []string
}

type sweepStep struct {
	Done, OK bool
	Text     string
}

// Sweep runs a test, and then again with each fault that Kafka could cause at each of its requests. If any run fails, t
// fails with a report. Each run gets an empty cluster, must use the testing.TB that it is given, and must close its clients.
func Sweep(t testing.TB, options SweepOptions, test func(t testing.TB, kafka *TestBroker)) {
	t.Helper()
	if options.Nodes == 0 {
		options.Nodes = 3
	}
	options.Args = append([]string{"--quick-coordinators"}, options.Args...)
	ctx := context.Background()
	broker, err := start(ctx, options.Options, &t)
	owner := &TestBroker{broker, t}
	owner.must(err)
	defer owner.Stop()
	path, body := "/sweep", fields{
		"depth": max(options.Depth, 1), "all_points": options.AllPoints, "expect": options.Expect, "spare": options.Spare,
		"ignore": options.Ignore, "inputs": options.Inputs,
	}
	for {
		step, err := call[sweepStep](ctx, broker, http.MethodPost, path, body)
		owner.must(err)
		if step.Done {
			if step.OK {
				t.Logf("bellwether: %s", step.Text)
			} else {
				t.Errorf("bellwether: %s", step.Text)
			}
			return
		}
		run := &sweepRun{TB: t, first: path == "/sweep"}
		run.ctx, run.cancel = context.WithCancel(ctx)
		path, body = "/sweep/next", run.outcome(func() { test(run, &TestBroker{broker, run}) })
	}
}

// sweepRun is one run of a test. It records a failure instead of failing the real test.
type sweepRun struct {
	testing.TB
	ctx      context.Context
	cancel   context.CancelFunc
	lock     sync.Mutex
	failure  *string
	output   strings.Builder
	first    bool
	skipped  bool
	cleanups []func()
}

func (r *sweepRun) outcome(test func()) fields {
	r.isolate(test)
	r.cancel()
	for cleanup := r.nextCleanup(); cleanup != nil; cleanup = r.nextCleanup() {
		r.isolate(cleanup)
	}
	r.lock.Lock()
	defer r.lock.Unlock()
	output := r.output.String()
	if r.skipped && r.failure == nil {
		if r.first {
			r.TB.Skip(output)
		}
		// Skipping the whole test would hide the failures so far, and the faults that are still to come.
		why := "the test was skipped"
		r.failure = &why
	}
	return fields{"failure": r.failure, "output": output[max(len(output)-outputBytes, 0):]}
}

// isolate runs a function in a goroutine that FailNow can end.
func (r *sweepRun) isolate(f func()) {
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		defer func() {
			if value := recover(); value != nil {
				r.Errorf("panic: %v", value)
			}
		}()
		f()
	}()
	<-ended
}

func (r *sweepRun) nextCleanup() (cleanup func()) {
	r.lock.Lock()
	defer r.lock.Unlock()
	if last := len(r.cleanups) - 1; last >= 0 {
		cleanup, r.cleanups = r.cleanups[last], r.cleanups[:last]
	}
	return cleanup
}

func (r *sweepRun) locked(f func()) {
	r.lock.Lock()
	defer r.lock.Unlock()
	f()
}

// fail keeps the first reason. Later ones go to the output.
func (r *sweepRun) fail(why string) {
	why = strings.TrimSpace(why[:min(len(why), outputBytes)])
	r.locked(func() {
		if r.failure == nil {
			r.failure = &why
		} else {
			fmt.Fprintln(&r.output, why)
		}
	})
}

func (r *sweepRun) Failed() (failed bool) {
	r.locked(func() { failed = r.failure != nil })
	return failed
}

func (r *sweepRun) Context() context.Context          { return r.ctx }
func (r *sweepRun) Cleanup(f func())                  { r.locked(func() { r.cleanups = append(r.cleanups, f) }) }
func (r *sweepRun) Log(args ...any)                   { r.locked(func() { fmt.Fprintln(&r.output, args...) }) }
func (r *sweepRun) Logf(format string, args ...any)   { r.Log(fmt.Sprintf(format, args...)) }
func (r *sweepRun) Error(args ...any)                 { r.fail(fmt.Sprintln(args...)) }
func (r *sweepRun) Errorf(format string, args ...any) { r.fail(fmt.Sprintf(format, args...)) }
func (r *sweepRun) Fail()                             { r.fail("the test failed") }
func (r *sweepRun) FailNow()                          { r.Fail(); runtime.Goexit() }
func (r *sweepRun) Fatal(args ...any)                 { r.Error(args...); runtime.Goexit() }
func (r *sweepRun) Fatalf(format string, args ...any) { r.Errorf(format, args...); runtime.Goexit() }
func (r *sweepRun) SkipNow()                          { r.locked(func() { r.skipped = true }); runtime.Goexit() }
func (r *sweepRun) Skip(args ...any)                  { r.Log(args...); r.SkipNow() }
func (r *sweepRun) Skipf(format string, args ...any)  { r.Logf(format, args...); r.SkipNow() }
