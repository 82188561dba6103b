#!/bin/sh
# Generates the stores in this directory (a CA, a certificate and its key) with common tools.
# Requires OpenSSL 3 and Java 17's keytool.
set -e
cd "$(dirname "$0")"
rm -f *.p12 *.jks *.pem
work=$(mktemp -d)
key() { openssl ecparam -genkey -name prime256v1 -noout | openssl pkcs8 -topk8 -nocrypt -out "$1"; }
key "$work/ca.key"
openssl req -x509 -new -key "$work/ca.key" -days 36500 -utf8 -subj '/O=Größe, Inc/CN=Test CA' -out ca.pem
key "$work/key.pem"
openssl req -new -key "$work/key.pem" -subj /CN=localhost -addext 'subjectAltName=DNS:localhost' -out "$work/csr"
openssl x509 -req -in "$work/csr" -copy_extensions copy -CA ca.pem -CAkey "$work/ca.key" -CAcreateserial -CAserial "$work/serial" -days 36500 -out "$work/leaf.pem"
cat "$work/key.pem" "$work/leaf.pem" ca.pem > keystore.pem
openssl pkcs8 -topk8 -in "$work/key.pem" -passout pass:key-secret -out "$work/encrypted"
cat "$work/encrypted" "$work/leaf.pem" > encrypted.pem
export_p12() { openssl pkcs12 -export -in "$work/leaf.pem" -inkey "$work/key.pem" -certfile ca.pem -passout pass:store-secret "$@"; }
export_p12 -out openssl3.p12
export_p12 -legacy -out openssl-legacy.p12
# Java's default iteration counts of 10,000 and 50,000 would slow down the tests.
few=$(for one in mac certPbe keyPbe; do printf -- "-J-Dkeystore.pkcs12.${one}IterationCount=100 "; done)
old='-J-Dkeystore.pkcs12.certProtectionAlgorithm=PBEWithSHA1AndRC2_40 -J-Dkeystore.pkcs12.keyProtectionAlgorithm=PBEWithSHA1AndDESede -J-Dkeystore.pkcs12.macAlgorithm=HmacPBESHA1'
convert() { keytool $few $legacy -importkeystore -srckeystore openssl3.p12 -srcstorepass store-secret -deststorepass store-secret -noprompt "$@"; }
convert -destkeystore java17.p12 -deststoretype PKCS12
legacy=$old convert -destkeystore java-legacy.p12 -deststoretype PKCS12
trust() { keytool $few $legacy -importcert -noprompt -alias ca -file ca.pem -storepass store-secret "$@"; }
trust -keystore truststore-java17.p12
legacy=$old trust -keystore truststore-java-legacy.p12
trust -keystore truststore.jks -storetype JKS
openssl pkcs12 -export -nokeys -in ca.pem -passout pass:store-secret -out truststore-openssl3.p12
# A client with a revoked certificate, and a truststore with the revocation list.
key "$work/revoked.key"
openssl req -new -key "$work/revoked.key" -subj /CN=revoked -out "$work/revoked.csr"
openssl x509 -req -in "$work/revoked.csr" -CA ca.pem -CAkey "$work/ca.key" -set_serial 77 -days 36500 -out "$work/revoked.crt"
cat "$work/revoked.key" "$work/revoked.crt" > revoked.pem
printf '[ca]\ndefault_ca=one\n[one]\ndatabase=%s/index\ndefault_md=sha256\n' "$work" > "$work/ca.cnf"
: > "$work/index"
authority() { openssl ca -config "$work/ca.cnf" -cert ca.pem -keyfile "$work/ca.key" "$@"; }
authority -revoke "$work/revoked.crt"
authority -gencrl -crldays 36500 -out "$work/crl.pem"
cat ca.pem "$work/crl.pem" > truststore-revocations.pem
rm -r "$work"
sh make-java.sh
