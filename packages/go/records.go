package bellwether

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"time"
)

// Record is a record of a topic. A key or value that is nil is null.
type Record struct {
	Partition  int
	Offset     int64
	Time       time.Time
	Key, Value []byte
	Headers    []Header
	// DecodedKey and DecodedValue are nil unless they name a schema of the Schema Registry.
	DecodedKey, DecodedValue *Decoded
}

// Decoded is a key or value as its schema describes it.
type Decoded struct {
	SchemaID int `json:"schema_id"`
	// SchemaType is AVRO, PROTOBUF or JSON.
	SchemaType string `json:"schema_type"`
	// Text is JSON, unless Error says why the bytes do not fit the schema.
	Text, Error string
}

// Header is a header of a record.
type Header struct {
	Key   string
	Value []byte
}

// NewRecord is a record to write. Without a partition it goes to that of its key, or else to partition 0.
type NewRecord struct {
	Partition  *int
	Key, Value []byte
	Headers    []Header
}

// Filter narrows the records that [Broker.Records] counts and returns.
type Filter struct{ field, text string }

// WithKey selects the records that have exactly this key.
func WithKey(key string) Filter { return Filter{"key", key} }

// Containing selects the records whose value, or its decoded JSON, contains this text.
func Containing(text string) Filter { return Filter{"contains", text} }

// Values returns a record without a key for each value.
func Values(values ...string) []NewRecord {
	records := make([]NewRecord, len(values))
	for i, value := range values {
		records[i].Value = []byte(value)
	}
	return records
}

// Produce writes records, and returns when all are acknowledged. It bypasses request faults.
func (b *Broker) Produce(ctx context.Context, topic string, records []NewRecord) error {
	sent := make([]fields, len(records))
	for i, record := range records {
		sent[i] = fields{"partition": record.Partition, "key": data(record.Key), "value": data(record.Value)}
		var headers []fields
		for _, header := range record.Headers {
			headers = append(headers, fields{"key": header.Key, "value": data(header.Value)})
		}
		if headers != nil {
			sent[i]["headers"] = headers
		}
	}
	return b.do(ctx, http.MethodPost, "/records", fields{"topic": topic, "records": sent})
}

// Records returns a topic's committed records, by partition and offset, once there are at least count. It waits until
// shortly before the context's deadline, for 10 seconds without one, and for 100 at most.
func (b *Broker) Records(ctx context.Context, topic string, count int, filters ...Filter) ([]Record, error) {
	wait := 10 * time.Second
	if deadline, ok := ctx.Deadline(); ok {
		wait = min(max(time.Until(deadline)*9/10, 0), 100*time.Second)
	}
	query := fmt.Sprintf("topic=%s&all=true&count=%d&timeout_ms=%d", url.QueryEscape(topic), count, wait.Milliseconds())
	for _, filter := range filters {
		query += "&" + filter.field + "=" + url.QueryEscape(filter.text)
	}
	result, err := call[struct{ Records []shownRecord }](ctx, b, http.MethodGet, "/records?"+query, nil)
	var records []Record
	for _, shown := range result.Records {
		record := Record{
			Partition: shown.Partition, Offset: shown.Offset, Time: time.UnixMilli(shown.Timestamp),
			Key: shown.Key.bytes, Value: shown.Value.bytes, DecodedKey: shown.Key.decoded, DecodedValue: shown.Value.decoded,
		}
		for _, header := range shown.Headers {
			record.Headers = append(record.Headers, Header{header.Key, header.Value.bytes})
		}
		records = append(records, record)
	}
	return records, err
}

type shownRecord struct {
	Partition         int
	Offset, Timestamp int64
	Key, Value        shownData
	Headers           []struct {
		Key   string
		Value shownData
	}
}

// data is a key or a value as the control address takes it.
type data []byte

func (d data) MarshalJSON() ([]byte, error) {
	if d == nil {
		return json.Marshal(nil)
	}
	return json.Marshal(fields{"hex": hex.EncodeToString(d)})
}

// shownData is a key or a value as the control address shows it.
type shownData struct {
	bytes   []byte
	decoded *Decoded
}

func (d *shownData) UnmarshalJSON(text []byte) error {
	var shown *struct {
		Text    string
		Binary  bool
		Decoded *Decoded
	}
	err := json.Unmarshal(text, &shown)
	if err != nil || shown == nil {
		return err
	}
	d.bytes, d.decoded = []byte(shown.Text), shown.Decoded
	if shown.Binary {
		d.bytes, err = hex.DecodeString(shown.Text)
	}
	return err
}
