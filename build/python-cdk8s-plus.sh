#!/usr/bin/env bash
# Checks that a Python program with the newest cdk8s-plus writes the same manifests as with cdk8s-plus-27, the version that the library
# uses, and as the same program in TypeScript. Run `npm run compile` first.
set -euo pipefail
cd "$(dirname "$0")/.."

newest=cdk8s-plus-34==2.0.54 # 2.0.66 conflicts with the versions in package.json
version() { node -p "require('./node_modules/$1/package.json').version"; }
requirements=("jsii==$(version jsii-pacmak)" "constructs==$(version constructs)" "cdk8s==$(version cdk8s)" "cdk8s-plus-27==$(version cdk8s-plus-27)" "$newest")

# The environment is kept for the next run with the same versions. The file `ready` is written last, so an incomplete environment is never used.
key=$(printf '%s\n' "${requirements[@]}" "$(python3 --version)" "$PWD" | sha256sum | cut -c1-12)
venv=node_modules/.cache/python-$key
if [ ! -e "$venv/ready" ]; then
  rm -rf "$venv"
  python3 -m venv "$venv"
  "$venv/bin/pip" install --quiet --disable-pip-version-check "${requirements[@]}"
  touch "$venv/ready"
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
npx jsii-pacmak --code-only --target python --outdir "$work"

for plus in cdk8s_plus_27 cdk8s_plus_34; do
  CDK8S_OUTDIR=$work/$plus PYTHONPATH=$work/python/src "$venv/bin/python" test/python/grants.py "$plus"
done
CDK8S_OUTDIR=$work/typescript npx tsx --tsconfig test/tsconfig.json test/python/grants.ts
test -n "$(ls "$work/typescript")"
diff -r "$work/typescript" "$work/cdk8s_plus_27"

echo 'The newest cdk8s-plus adds two defaults to workloads, and nothing else differs.'
diff -r -I '^ *shareProcessNamespace: false$' -I '^ *revisionHistoryLimit: 10$' "$work/cdk8s_plus_27" "$work/cdk8s_plus_34"
