#!/bin/bash
# Writes go.mod and go.sum of an API server: `./update-apiserver.sh 1.36.3 apiserver-1.36`.
# The module k8s.io/kubernetes requires its staging modules as v0.0.0 from its own repository,
# so other modules must pin each of them to the same release with a replace line.
set -euo pipefail
version=${1:?name a version, such as 1.36.3}
cd "${2:?name the folder, such as apiserver-1.36}"
export GOTOOLCHAIN=local GOWORK=off GOFLAGS=
theirs=$(go mod download -json "k8s.io/kubernetes@v$version" | sed -n 's/.*"GoMod": "\(.*\)",*/\1/p')
{
  printf 'module %s\n\n' "$(basename "$PWD")"
  sed -n '/^go /p; /^godebug/p' "$theirs"
  printf '\nrequire (\n'
  printf '\tk8s.io/kubernetes v%s\n)\n\nreplace (\n' "$version"
  awk -v v="v0.${version#1.}" '$2 == "=>" && $3 ~ /^\.\/staging/ {print "\t" $1, "=>", $1, v}' "$theirs"
  printf ')\n'
} > go.mod
go mod tidy
