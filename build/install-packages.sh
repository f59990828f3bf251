#!/usr/bin/env bash
# Installs each of the four packages in dist/ into an empty project, and runs the README's program there.
# Each language must write the same bytes as examples/quickstart. Run `npm run package-all` or build/bindings.sh first.
# Needs Python, Go, a JDK and Maven.
set -euo pipefail
cd "$(dirname "$0")/.."

readonly REPO=$PWD
VERSION=$(node --print "require('./package.json').version")
WORK=$(mktemp -d)
readonly VERSION WORK
trap 'rm -rf "$WORK"' EXIT

in_python() {
  python3 -m venv venv
  venv/bin/pip install --quiet --disable-pip-version-check "$REPO/dist/python/cdk8s_data-$VERSION-py3-none-any.whl"
  venv/bin/python "$REPO/examples/quickstart-python/main.py"
}

# Maven gets an empty cache, because it would prefer an earlier build with the same version.
in_java() {
  cp -r "$REPO/test/java/." .
  mvn --batch-mode --quiet "-Dmaven.repo.local=$WORK/maven" "-Dlibrary.version=$VERSION" "-Dlibrary.repository=file://$REPO/dist/java" \
    compile dependency:build-classpath -Dmdep.outputFile=classpath
  java -classpath "target/classes:$(cat classpath)" Main
}

# Each module in dist/go replaces the published one: the library, and after build/bindings.sh also its dependencies.
in_go() {
  local file
  cp "$REPO/test/go/main.go" .
  go mod init app
  for file in "$REPO"/dist/go/*/go.mod; do
    go mod edit -replace "$(module_in "$file")=$(dirname "$file")"
  done
  go mod edit -require "$(module_in "$REPO/dist/go/cdk8sdata/go.mod")@v$VERSION"
  go mod tidy
  go vet "$(module_in "$REPO/dist/go/cdk8sdata/go.mod")/..."
  go run .
}

module_in() {
  awk '$1 == "module" { print $2 }' "$1"
}

# Runs the function of a language in an empty folder, and compares the manifests that it writes.
same_bytes() {
  local language=$1
  echo "The $language package"
  mkdir "$WORK/$language"
  cd "$WORK/$language"
  "in_$language"
  diff -r "$WORK/expected" dist
}

CDK8S_OUTDIR=$WORK/expected npx tsx --tsconfig examples/tsconfig.json examples/quickstart/main.ts
test -n "$(ls "$WORK/expected")"

echo 'The npm package'
build/fresh-app.sh "$REPO/dist/js/cdk8s-data@$VERSION.jsii.tgz"
for language in python java go; do
  same_bytes "$language"
done
