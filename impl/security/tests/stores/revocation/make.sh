#!/bin/sh
# Makes the files of this folder with OpenSSL 3: two certificates for ../key.pem, and lists that revoke one of them.
set -eu
cd "$(dirname "$0")"
rm -f ./*.pem
authority() { openssl req -x509 -newkey rsa:2048 -nodes -keyout "$1.key" -subj /CN=revocation -days 36500 -out "$1.pem"; }
authority ca
# It has the same name, and another key.
authority impostor
openssl req -new -key ../key.pem -subj /CN=localhost -out request
for name in good revoked; do
    openssl x509 -req -in request -CA ca.pem -CAkey ca.key -CAcreateserial -days 36500 -out $name.pem
done

printf '[ca]\ndefault_ca=own\n[own]\ndatabase=index\ndefault_md=sha256\n' >config
touch index
ca() { signer=$1 && shift && openssl ca -config config -cert "$signer.pem" -keyfile "$signer.key" "$@"; }
ca ca -revoke revoked.pem
ca ca -gencrl -crldays 36500 -out list.pem
ca ca -gencrl -crl_lastupdate 20200101000000Z -crl_nextupdate 20200102000000Z -out list-expired.pem
ca impostor -gencrl -crldays 36500 -out list-forged.pem
rm ./*.key ca.srl config impostor.pem index* request
