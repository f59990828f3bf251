# shellcheck shell=bash
# Asks the proxy of a pod on its port for probes. The command `status` sends this file with its check, so it uses no other.

PROXY_STATE_PORT=6383

# proxy_state SECONDS: prints the state that proxy.sh describes. Fails if the proxy has no port for it, as in a pod of an earlier release.
proxy_state() {
  {
    printf 'GET / HTTP/1.0\r\n\r\n' >&3
    timeout "$1" tail -n 1 <&3
  } 2> /dev/null 3<> "${PROXY_STATE:-/dev/tcp/127.0.0.1/$PROXY_STATE_PORT}"
}
