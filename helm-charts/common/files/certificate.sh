#!/bin/sh
# certificate.sh AUTHORITY HOSTS PEM: signs a certificate for 90 days, and writes it with its key into the file PEM.
# AUTHORITY is a file with the value tls.authority, and HOSTS one with names and IP addresses. $POD_IP is added to these.
# It does nothing while PEM is of this authority and these hosts, and younger than 30 days.
set -euf
umask 077
wanted=$(cat "$1" "$2" | sha256sum)${POD_IP:-}
[ "$wanted" != "$(cat "$3.of" 2>/dev/null)" ] || [ -z "$(find "$3" -mtime -30 2>/dev/null)" ] || exit 0
command -v openssl >/dev/null || { echo "This image has no openssl to sign a certificate. Set tls.enabled to false." >&2; exit 1; }

work=$(mktemp -d "$3.XXXXXX") names=IP:127.0.0.1,DNS:localhost begins=
trap 'rm -rf "$work"' EXIT
for host in $(xargs <"$2") ${POD_IP:-}; do
  case $host in *:*) kind=IP ;; *[!0-9.]*) kind=DNS ;; *) kind=IP ;; esac
  names=$names,$kind:$host
done
# For clients whose clock is behind. OpenSSL has the option since 3.4.
! openssl req -help 2>&1 | grep -q not_before || begins=$(date -u -d '1 hour ago' +%Y%m%d%H%M%SZ)
cut -d. -f1 "$1" | base64 -d >"$work/ca.key"
cut -d. -f2 "$1" | base64 -d >"$work/ca.crt"
openssl req -x509 -CA "$work/ca.crt" -CAkey "$work/ca.key" -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 90 \
  ${begins:+-not_before "$begins"} -subj /CN=server -addext "subjectAltName=$names" -addext basicConstraints=critical,CA:FALSE \
  -addext extendedKeyUsage=serverAuth -keyout "$work/key" -out "$work/crt" 2>"$work/log" || { cat "$work/log" >&2; exit 1; }
cat "$work/key" "$work/crt" >"$work/pem"
mv "$work/pem" "$3"
echo "$wanted" >"$3.of"
echo "Signed a certificate for $names." >&2
