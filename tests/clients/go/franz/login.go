package main

import (
	"context"
	"errors"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/oauth"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"

	"bellwether/clients/contract"
)

func loginOptions(l contract.Login) []kgo.Opt {
	if l.TLS == nil {
		return nil
	}
	opts := []kgo.Opt{kgo.DialTLSConfig(l.TLS)}
	mechanisms := map[string]sasl.Mechanism{
		"PLAIN":         plain.Auth{User: l.User, Pass: l.Password}.AsMechanism(),
		"SCRAM-SHA-256": scram.Auth{User: l.User, Pass: l.Password}.AsSha256Mechanism(),
		"SCRAM-SHA-512": scram.Auth{User: l.User, Pass: l.Password}.AsSha512Mechanism(),
		"OAUTHBEARER":   oauth.Auth{Token: l.Password}.AsMechanism(),
	}
	if l.Mechanism != "" {
		opts = append(opts, kgo.SASL(mechanisms[l.Mechanism]))
	}
	return opts
}

func attempt(a contract.Arguments) error {
	client, err := kgo.NewClient(options(a, kgo.RequestRetries(0), kgo.RecordRetries(1))...)
	if err != nil {
		return err
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	if err = client.Ping(ctx); err == nil {
		err = client.ProduceSync(ctx, &kgo.Record{Topic: a.Topic, Value: []byte("attempt")}).FirstErr()
	}
	if known, ok := errors.AsType[*kerr.Error](err); ok {
		contract.Refused(known.Code, err)
	} else if err != nil {
		contract.Refused(0, err)
	}
	return nil
}
