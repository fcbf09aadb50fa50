#!/bin/bash
# Signs this pod's certificate for $HOSTS, names and IPv4 addresses.
set -eufo pipefail
umask 077
names=IP:127.0.0.1
for host in $HOSTS; do
  if [[ $host =~ ^[0-9.]+$ ]]; then names+=,IP:$host; else names+=,DNS:$host; fi
done
openssl req -x509 -CA /authority/ca.crt -CAkey /authority/ca.key -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 3650 \
  -subj /CN=extenddb -addext "subjectAltName=$names" -addext basicConstraints=critical,CA:FALSE -addext extendedKeyUsage=serverAuth \
  -keyout /tmp/tls.key -out /tmp/tls.crt
