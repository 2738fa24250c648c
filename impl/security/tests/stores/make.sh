#!/bin/sh
# Makes the files of this folder with OpenSSL 3 and Java's keytool.
set -eu
cd "$(dirname "$0")"
rm -f ./*.jks ./*.p12 ./*.pem
openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -subj /CN=stores -days 36500 -out ca.pem
openssl req -newkey rsa:2048 -nodes -keyout key.pem -subj /C=US/O=Example/OU=Tests/CN=localhost -out request
# Without extensions, this is a certificate of version 1.
openssl x509 -req -in request -CA ca.pem -CAkey ca.key -set_serial 2 -days 36500 -out certificate.pem

openssl rsa -in key.pem -traditional -out key-pkcs1.pem
openssl pkcs8 -topk8 -in key.pem -passout pass:key-secret -out key-aes.pem
openssl pkcs8 -topk8 -v1 PBE-SHA1-3DES -in key.pem -passout pass:key-secret -out key-3des.pem
pkcs12() { openssl pkcs12 -export -in certificate.pem -inkey key.pem -certfile ca.pem -name node -passout pass:store-secret "$@"; }
pkcs12 -out keys.p12
pkcs12 -legacy -out keys-legacy.p12
openssl pkcs12 -export -nokeys -in ca.pem -passout pass:store-secret -out trust-openssl.p12

keytool -importkeystore -srckeystore keys.p12 -srcstorepass store-secret -srcalias node \
    -destkeystore keys.jks -deststoretype JKS -deststorepass store-secret -destkeypass key-secret
keytool -importcert -noprompt -file ca.pem -keystore trust.jks -storetype JKS -storepass store-secret
keytool -importcert -noprompt -file ca.pem -keystore trust.p12 -storetype PKCS12 -storepass store-secret
rm ca.key request
