# shellcheck shell=bash
# Replaces the function of openssl-api.sh in Alpine, which has no openssl. Its ssl_client is the TLS side of BusyBox's wget: it copies between the standard
# streams and a socket, and verifies the certificate and its host name against /etc/ssl/cert.pem.
# Source: main/busybox/ssl_client.c of Alpine's aports.

api_connect() {
  # shellcheck disable=SC2016 # the inner shell connects, so that the timeout covers that too
  timeout 20 bash -c 'exec ssl_client -s 3 -n "$0" 3<> "/dev/tcp/$0/443"' "$API_HOST"
}
