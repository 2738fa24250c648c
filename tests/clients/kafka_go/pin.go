// Package pin keeps kafka-go in go.mod, so that run.sh can compile its tests.
package pin

import (
	_ "github.com/segmentio/kafka-go"
	_ "github.com/segmentio/kafka-go/sasl/scram"
)
