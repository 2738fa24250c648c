package main

import (
	"errors"

	"github.com/IBM/sarama"
	"github.com/xdg-go/scram"

	"bellwether/clients/contract"
)

func logIn(config *sarama.Config, l contract.Login) {
	config.Net.TLS.Enable, config.Net.TLS.Config = l.TLS != nil, l.TLS
	if l.Mechanism == "" {
		return
	}
	sasl := &config.Net.SASL
	sasl.Enable, sasl.Mechanism = true, sarama.SASLMechanism(l.Mechanism)
	sasl.User, sasl.Password, sasl.TokenProvider = l.User, l.Password, token(l.Password)
	sasl.SCRAMClientGeneratorFunc = func() sarama.SCRAMClient {
		if sasl.Mechanism == sarama.SASLTypeSCRAMSHA512 {
			return &scramClient{hash: scram.SHA512}
		}
		return &scramClient{hash: scram.SHA256}
	}
}

type token string

func (t token) Token() (*sarama.AccessToken, error) {
	return &sarama.AccessToken{Token: string(t)}, nil
}

// scramClient does SCRAM, which sarama leaves to the application.
type scramClient struct {
	*scram.ClientConversation
	hash scram.HashGeneratorFcn
}

func (c *scramClient) Begin(user, password, authorizationID string) error {
	client, err := c.hash.NewClient(user, password, authorizationID)
	if err == nil {
		c.ClientConversation = client.NewConversation()
	}
	return err
}

func attempt(a contract.Arguments) error {
	config := settings(a)
	config.Metadata.Retry.Max = 0
	config.Producer.Return.Successes = true
	producer, err := sarama.NewSyncProducer(a.Bootstrap, config)
	if err == nil {
		defer producer.Close()
		_, _, err = producer.SendMessage(&sarama.ProducerMessage{Topic: a.Topic, Value: sarama.StringEncoder("attempt")})
	}
	if err != nil {
		code, _ := errors.AsType[sarama.KError](err)
		if errors.Is(err, sarama.ErrSASLAuthenticationFailed) {
			code = sarama.ErrSASLAuthenticationFailed
		}
		contract.Refused(int16(code), err)
	}
	return nil
}
