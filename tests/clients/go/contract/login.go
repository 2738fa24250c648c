package contract

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"flag"
	"fmt"
	"os"
)

// Login is how a program connects. Without TLS it does not log in.
type Login struct {
	TLS                       *tls.Config
	Mechanism, User, Password string
}

func (l *Login) defineFlags() {
	flag.StringVar(&l.Mechanism, "mechanism", "", "the SASL mechanism")
	flag.StringVar(&l.User, "user", "", "the user")
	flag.StringVar(&l.Password, "password", "", "the password or token")
	flag.Func("ca", "PEM file with the authority to trust", func(file string) error {
		text, err := os.ReadFile(file)
		l.useTLS().RootCAs = x509.NewCertPool()
		if err == nil && !l.TLS.RootCAs.AppendCertsFromPEM(text) {
			return errors.New("it has no certificate")
		}
		return err
	})
	flag.Func("certificate", "PEM file with the client's key and certificate", func(file string) error {
		pair, err := tls.LoadX509KeyPair(file, file)
		l.useTLS().Certificates = []tls.Certificate{pair}
		return err
	})
}

func (l *Login) useTLS() *tls.Config {
	if l.TLS == nil {
		l.TLS = &tls.Config{}
	}
	return l.TLS
}

// Refused prints an error. Without a code of Kafka's protocol, its kind is the type of the cause from TLS, if any.
func Refused(code int16, err error) {
	kind := fmt.Sprintf("%T", err)
	if code != 0 {
		kind = fmt.Sprintf("error %d", code)
	} else if invalid, ok := errors.AsType[x509.CertificateInvalidError](err); ok {
		kind = fmt.Sprintf("%T", invalid)
	}
	Tell("refused", kind, err.Error())
}
