#!/bin/sh
# Makes client certificates for ../key.pem, each followed by its intermediate authority. Needs OpenSSL 3.0.
set -eu
cd "$(dirname "$0")"
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
cp ../key.pem "$work/own.key"
for name in root middle plain; do
    openssl genpkey -algorithm RSA -out "$work/$name.key" 2>/dev/null
done
openssl req -x509 -key "$work/root.key" -subj /CN=root -days 36500 -out root.pem
cp root.pem "$work"

issue() { # issue NAME KEY ISSUER EXTENSIONS [OPTION…]
    name=$1 key=$2 issuer=$3
    printf %b "$4" >"$work/extensions"
    shift 4
    [ -s "$work/extensions" ] && set -- "$@" -extfile "$work/extensions"
    openssl req -new -key "$work/$key.key" -subj "/CN=$name" |
        openssl x509 -req -CA "$work/$issuer.pem" -CAkey "$work/$issuer.key" -days 36500 -out "$work/$name.pem" "$@"
    [ "$issuer" = root ] || cat "$work/$issuer.pem" >>"$work/$name.pem"
    [ "$key" != own ] || cp "$work/$name.pem" .
}
authority='basicConstraints=critical,CA:TRUE\n'
issue middle middle root "$authority"
issue plain plain root 'basicConstraints=CA:FALSE\n'
issue version-1 own middle ''
issue authority own root "$authority"
issue by-no-authority own plain ''
issue for-servers own root "${authority}extendedKeyUsage=serverAuth\n"
issue sha-1 own root 'basicConstraints=CA:FALSE\n' -sha1
