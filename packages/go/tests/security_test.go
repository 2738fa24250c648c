package main

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	bw "bellwether"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/oauth"
	"github.com/twmb/franz-go/pkg/sasl/plain"
)

func TestAClientLogsInOverTLS(t *testing.T) {
	users := []bw.User{{Name: "app", Password: `secret: "1"\`}, {Name: "other", Password: "secret2"}}
	options := bw.Options{Topics: []string{"orders"}, TLS: true, SASL: "PLAIN", Users: users}
	kafka := bw.New(t, options)
	equal(t, writeWith(t, kafka.ClientConfig()), nil)
	equal(t, slices.ContainsFunc(kafka.ACLs(), func(acl bw.ACL) bool {
		return acl.Principal == "User:app" && acl.ResourceType == "Topic" && acl.Operation == "Write"
	}), true)
	kafka.Fault(bw.WithdrawPermission().User("other").Topic("orders").Operation("Write"))
	equal(t, errors.Is(writeWith(t, kafka.ClientConfigFor("other")), kerr.TopicAuthorizationFailed), true)
	kafka.Fault(bw.ExpireCredential().User("other"))
	equal(t, errors.Is(connect(t, kafka.ClientConfigFor("other")).Ping(t.Context()), kerr.SaslAuthenticationFailed), true)
	_, err := kafka.Broker.ClientConfigFor("nobody")
	equal(t, fmt.Sprint(err), `the options have no user "nobody"`)
	for _, value := range []any{options, kafka.Broker, kafka.ClientConfig()} {
		equal(t, strings.Contains(fmt.Sprintf("%v %+[1]v %#[1]v", value), "secret"), false)
	}
	kafka.Stop()
	_, err = os.Stat(kafka.Certificates())
	equal(t, errors.Is(err, os.ErrNotExist), true)
}

func TestATokenNamesAnyUserAndOwnCertificatesStay(t *testing.T) {
	own := t.TempDir()
	kafka := bw.New(t, bw.Options{Topics: []string{"orders"}, Certificates: own, SASL: "OAUTHBEARER"})
	equal(t, writeWith(t, kafka.ClientConfigFor("shop")), nil)
	equal(t, kafka.ACLs()[0].Principal, "User:shop")
	kafka.Stop()
	_, err := os.Stat(filepath.Join(own, "ca.pem"))
	equal(t, err, nil)
}

func TestAClientsSettingsNameTheListenerThatFits(t *testing.T) {
	twoListeners := func(firstProtocol string) map[string]string {
		return map[string]string{
			"listeners":                      "FIRST://127.0.0.1:0,SECOND://127.0.0.1:0",
			"listener.security.protocol.map": "FIRST:" + firstProtocol + ",SECOND:SASL_PLAINTEXT",
			"inter.broker.listener.name":     "FIRST",
		}
	}
	users := []bw.User{{Name: "app", Password: "secret"}}
	kafka := bw.New(t, bw.Options{Configs: twoListeners("PLAINTEXT"), SASL: "PLAIN", Users: users})
	equal(t, kafka.ClientConfig().Brokers[0], kafka.Listeners()["SECOND"][0])
	unfit := bw.Options{Configs: twoListeners("SSL"), TLS: true, SASL: "PLAIN", Users: users}
	_, err := bw.New(t, unfit).Broker.ClientConfig()
	contains(t, err, "imply SASL_SSL, but no listener has that protocol: FIRST has")
}

func TestAProxyWithALoginGetsAToken(t *testing.T) {
	login := filepath.Join(t.TempDir(), "login.properties")
	settings := "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.username=app\nsasl.password=secret\n"
	equal(t, os.WriteFile(login, []byte(settings), 0o600), nil)
	upstream := bw.New(t, bw.Options{SASL: "PLAIN", Users: []bw.User{{Name: "app", Password: "secret"}}})
	kafka := bw.New(t, bw.Options{Proxy: upstream.Address(), Args: []string{"--command-config=" + login}})
	equal(t, len(kafka.Faults()), 0)
	response, err := http.Get("http://" + kafka.Control() + "/state")
	equal(t, err, nil)
	defer response.Body.Close()
	equal(t, response.StatusCode, http.StatusUnauthorized)
}

func TestCallsCarryTheControlToken(t *testing.T) {
	t.Setenv("BELLWETHER_CONTROL_TOKEN", " secret\n")
	kafka := bw.New(t, bw.Options{})
	equal(t, len(kafka.Faults()), 0)
	response, err := http.Get("http://" + kafka.Control() + "/faults")
	equal(t, err, nil)
	defer response.Body.Close()
	equal(t, response.StatusCode, http.StatusUnauthorized)
	t.Setenv("BELLWETHER_CONTROL_TOKEN", "sec\nret")
	_, err = bw.Start(t.Context(), bw.Options{})
	equal(t, fmt.Sprint(err), "BELLWETHER_CONTROL_TOKEN must be printable ASCII")
}

func writeWith(t *testing.T, config bw.ClientConfig) error {
	return connect(t, config).ProduceSync(t.Context(), &kgo.Record{Topic: "orders", Value: []byte("one")}).FirstErr()
}

func connect(t *testing.T, config bw.ClientConfig) *kgo.Client {
	login := map[string]sasl.Mechanism{
		"PLAIN":       plain.Auth{User: config.User, Pass: config.Password}.AsMechanism(),
		"OAUTHBEARER": oauth.Auth{Token: config.Token}.AsMechanism(),
	}[config.Mechanism]
	client, err := kgo.NewClient(kgo.SeedBrokers(config.Brokers...), kgo.DialTLSConfig(config.TLS), kgo.SASL(login),
		kgo.DisableIdempotentWrite(), kgo.RecordRetries(1))
	equal(t, err, nil)
	t.Cleanup(client.Close)
	return client
}
