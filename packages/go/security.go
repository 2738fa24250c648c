package bellwether

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

const tokenLifetime = 24 * time.Hour

// User can log in with PLAIN and SCRAM. It prints without its password.
type User struct{ Name, Password string }

func (u User) String() string { return u.Name }

// GoString hides the password from %#v.
func (u User) GoString() string { return fmt.Sprintf("bellwether.User{Name:%q}", u.Name) }

// ClientConfig is what a client needs to connect. It prints without its password and token.
type ClientConfig struct {
	// Brokers has HOST:PORT for each node.
	Brokers []string
	// TLS trusts the broker's authority. It is nil without TLS.
	TLS *tls.Config
	// Mechanism is Kafka's name, such as SCRAM-SHA-256. It is empty without SASL.
	Mechanism string
	// User is the name to log in with.
	User string
	// Password is for PLAIN and SCRAM.
	Password string
	// Token is for OAUTHBEARER. It is unsigned, and valid for a day.
	Token string
}

func (c ClientConfig) String() string {
	return fmt.Sprintf("{Brokers:%v TLS:%t Mechanism:%s User:%s}", c.Brokers, c.TLS != nil, c.Mechanism, c.User)
}

// GoString hides the password and the token from %#v.
func (c ClientConfig) GoString() string { return "bellwether.ClientConfig" + c.String() }

// Certificates returns the directory of ca.pem, and of client.pem and client-key.pem. It is empty without TLS.
func (b *Broker) Certificates() string { return b.security.certificates }

// ClientConfig returns a client's settings for the address, TLS and the login of the first user.
func (b *Broker) ClientConfig() (ClientConfig, error) { return b.ClientConfigFor("") }

// ClientConfigFor is like [Broker.ClientConfig], for the user with this name.
func (b *Broker) ClientConfigFor(user string) (ClientConfig, error) {
	config := ClientConfig{Brokers: b.Brokers()}
	if len(b.child.listeners) > 0 {
		address, err := b.security.chooseAddress(b.child.listeners)
		if err != nil {
			return ClientConfig{}, err
		}
		config.Brokers = strings.Split(address, ",")
	}
	if directory := b.Certificates(); directory != "" {
		path, roots := filepath.Join(directory, "ca.pem"), x509.NewCertPool()
		authority, err := os.ReadFile(path)
		if err != nil {
			return ClientConfig{}, err
		}
		if !roots.AppendCertsFromPEM(authority) {
			return ClientConfig{}, fmt.Errorf("%s has no certificate", path)
		}
		config.TLS = &tls.Config{RootCAs: roots}
	}
	return b.security.withLogin(config, user)
}

// security is what a broker demands of its clients. It owns the temporary directory of the certificates, if any.
type security struct {
	certificates string
	isTemporary  bool
	sasl         string
	users        []User
}

func newSecurity(o Options) (s *security, err error) {
	if slices.ContainsFunc(o.Users, func(user User) bool { return strings.Contains(user.Name, ":") }) {
		return nil, errors.New("a user's name cannot contain a colon")
	}
	s = &security{isTemporary: o.TLS && o.Certificates == "", sasl: o.SASL, users: slices.Clone(o.Users)}
	if s.isTemporary {
		s.certificates, err = os.MkdirTemp("", "bellwether-")
	} else if o.Certificates != "" {
		s.certificates, err = filepath.Abs(o.Certificates)
	}
	return s, err
}

func (s *security) arguments(isProxy bool) (args []string) {
	if s.certificates != "" {
		args = append(args, "--test-certificates="+s.certificates)
	}
	// A proxy passes logins on to its cluster.
	if isProxy {
		return args
	}
	if s.sasl != "" {
		args = append(args, "--sasl="+s.sasl)
	}
	for _, user := range s.users {
		args = append(args, "--user="+user.Name+":"+user.Password)
	}
	return args
}

func (s *security) close() {
	if s.isTemporary {
		// A directory that stays behind must not fail a test.
		_ = os.RemoveAll(s.certificates)
	}
}

// chooseAddress returns the address of the first listener whose protocol fits the clients' settings.
func (s *security) chooseAddress(listeners []listener) (string, error) {
	protocol := "PLAINTEXT"
	if s.certificates != "" {
		protocol = "SSL"
	}
	if s.sasl != "" {
		protocol = "SASL_" + protocol
	}
	var found []string
	for _, listener := range listeners {
		if listener.protocol == protocol {
			return listener.address, nil
		}
		found = append(found, listener.name+" has "+listener.protocol)
	}
	return "", fmt.Errorf("the options TLS and SASL imply %s, but no listener has that protocol: %s",
		protocol, strings.Join(found, ", "))
}

func (s *security) withLogin(config ClientConfig, name string) (ClientConfig, error) {
	if s.sasl == "" {
		return config, nil
	}
	config.Mechanism, _, _ = strings.Cut(strings.ToUpper(s.sasl), ",")
	index := slices.IndexFunc(s.users, func(user User) bool { return name == "" || user.Name == name })
	if index >= 0 {
		name = s.users[index].Name
	}
	switch {
	case config.Mechanism == "OAUTHBEARER":
		// An unsigned token can name anybody.
		if name == "" {
			name = "client"
		}
		config.User, config.Token = name, unsignedToken(name)
	case index >= 0:
		config.User, config.Password = name, s.users[index].Password
	case name == "":
		return ClientConfig{}, errors.New("the options have no user")
	default:
		return ClientConfig{}, fmt.Errorf("the options have no user %q", name)
	}
	return config, nil
}

func unsignedToken(name string) string {
	now, encode := time.Now(), base64.RawURLEncoding.EncodeToString
	// Strings and numbers cannot fail.
	claims, _ := json.Marshal(fields{"sub": name, "iat": now.Unix(), "exp": now.Add(tokenLifetime).Unix()})
	return encode([]byte(`{"alg":"none"}`)) + "." + encode(claims) + "."
}
