#!/usr/bin/env bash
# Runs each command of an installed package in an empty folder, and compares what it prints and writes with the checkout's:
#
#   build/each-command.sh <the installed cdk8s-data> <the manifests of examples/quickstart>
#
# Both paths are absolute. Run `npm run compile` first.
set -euo pipefail

REPO=$(cd "$(dirname "$0")/.." && pwd)
WORK=$(mktemp -d)
readonly REPO WORK INSTALLED=$1 MANIFESTS=$2
trap 'rm -rf "$WORK"' EXIT

# `preflight` and `status` get a kubectl that describes an empty cluster, and connects to nothing.
mkdir "$WORK/bin"
cat > "$WORK/bin/kubectl" << 'SCRIPT'
#!/bin/sh
case "$*" in
  *'config view'*) printf 'empty\norders\nhttps://cluster.invalid\n' ;;
  *) echo '{ "items": [], "groups": [], "resources": [], "major": "1", "minor": "34", "gitVersion": "v1.34.0" }' ;;
esac
SCRIPT
chmod +x "$WORK/bin/kubectl"
export PATH=$WORK/bin:$PATH

write_inputs() {
  cp -r "$MANIFESTS" dist
  sed 's/^  replicas: 3$/  replicas: 2/' dist/* > smaller.yaml
  cat > crd.yaml << 'YAML'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: stores.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Store, plural: stores }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
YAML
}

# Runs a command of the launcher in $launcher. It must end with this exit code, and print this text.
expect() {
  local code=$1 text=$2 status=0
  shift 2
  "$launcher" "$@" > "$1.out" 2>&1 || status=$?
  if [[ $status != "$code" ]] || ! grep --quiet --fixed-strings -- "$text" "$1.out"; then
    echo "$launcher $* ended with $status, expected $code and the text '$text':" >&2
    cat "$1.out" >&2
    exit 1
  fi
}

run_each() (
  launcher=$1
  mkdir -p "$2/app"
  cd "$2/app"
  write_inputs
  expect 0 'serves' survives --html report.html
  expect 1 'change/scale-in' check --previous dist - --json < smaller.yaml
  expect 0 'month' cost --on azure
  expect 0 'Kubernetes' decide kafka
  expect 1 'cert-manager' preflight dist
  expect 1 'found no data system' status
  expect 0 'record no rights' access
  expect 0 'apache/kafka' images
  expect 0 '1 CRDs' vendor store@1.0.0 --from crd.yaml --to vendor
  expect 0 'Store v1' types crd.yaml --to types.go
  for command in $("$launcher" --help | awk '/^  [a-z]+  / { print $1 }'); do
    test -e "$command.out" || {
      echo "$0 does not run $command" >&2
      exit 1
    }
  done
)

run_each "$REPO/bin/cdk8s-data" "$WORK/checkout"
run_each "$INSTALLED" "$WORK/installed"
diff -r "$WORK/checkout" "$WORK/installed"
