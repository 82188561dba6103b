#!/bin/sh
# Generates the key material that Java reads and Node.js alone does not. Run by make.sh, whose files it uses.
set -e
cd "$(dirname "$0")"
work=$(mktemp -d)
for scheme in MD5-DES SHA1-DES SHA1-3DES SHA1-RC2-40 SHA1-RC2-128 SHA1-RC4-40 SHA1-RC4-128; do
  echo "PBE-$scheme"
  openssl pkcs8 -topk8 -v1 "PBE-$scheme" -provider legacy -provider default -in keystore.pem -passout pass:key-secret
done > encrypted-keys.pem
rm -f keystore.jks aliases.jks ed25519.jks key-password.p12
tool() { keytool -J-XX:TieredStopAtLevel=1 -noprompt "$@"; }
tool -importkeystore -srckeystore openssl3.p12 -srcstorepass store-secret -srcalias 1 -destalias node \
  -destkeystore keystore.jks -deststoretype JKS -deststorepass store-secret -destkeypass key-secret
generate() { tool -genkeypair -storetype JKS -storepass store-secret -keypass store-secret "$@"; }
generate -keystore aliases.jks -alias a-expired -keyalg EC -dname CN=expired -startdate 2020/01/01 -validity 1
generate -keystore aliases.jks -alias b-valid -keyalg RSA -keysize 2048 -dname CN=valid -validity 36500
tool -importcert -keystore aliases.jks -storepass store-secret -alias ca -file ca.pem
generate -keystore ed25519.jks -alias node -keyalg Ed25519 -dname CN=node -validity 36500
# keytool cannot give a PKCS12 key its own password, but Java's API can.
cat > "$work/Convert.java" <<'JAVA'
import java.io.*;
import java.security.KeyStore;

class Convert {
  public static void main(String[] args) throws Exception {
    char[] storePassword = "store-secret".toCharArray(), keyPassword = "key-secret".toCharArray();
    KeyStore from = KeyStore.getInstance(new File("keystore.jks"), storePassword), to = KeyStore.getInstance("PKCS12");
    to.load(null, null);
    to.setKeyEntry("node", from.getKey("node", keyPassword), keyPassword, from.getCertificateChain("node"));
    try (OutputStream out = new FileOutputStream("key-password.p12")) { to.store(out, storePassword); }
  }
}
JAVA
java $(for one in mac certPbe keyPbe; do echo "-Dkeystore.pkcs12.${one}IterationCount=100"; done) "$work/Convert.java"
rm -r "$work"
