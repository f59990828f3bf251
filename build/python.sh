#!/usr/bin/env bash
# Builds the wheel with the command in docs/install.md, installs it, and checks that Python programs write the same bytes as the same
# programs in TypeScript: the quickstart, the guide's first program, the shop, and one that implements a data engine. Then it tries the first programs of a new user, and the fixes in errors.
set -euo pipefail
cd "$(dirname "$0")/.."
export PATH=$PATH:$PWD/build/stand-ins

version() { node -p "require('./node_modules/$1/package.json').version"; }
requirements=("jsii==$(version jsii-pacmak)" "constructs==$(version constructs)" "cdk8s==$(version cdk8s)" "cdk8s-plus-27==$(version cdk8s-plus-27)")

# The environment is kept for the next run with the same versions. The file `ready` is written last, so an incomplete environment is never used.
key=$(printf '%s\n' "${requirements[@]}" "$(python3 --version)" "$PWD" | sha256sum | cut -c1-12)
venv=node_modules/.cache/python-$key
if [ ! -e "$venv/ready" ]; then
  rm -rf "$venv"
  python3 -m venv "$venv"
  "$venv/bin/pip" install --quiet --disable-pip-version-check "${requirements[@]}"
  touch "$venv/ready"
fi

npm run --silent package:python
"$venv/bin/pip" install --quiet --disable-pip-version-check --force-reinstall --no-deps dist/python/*.whl
"$venv/bin/pip" check --disable-pip-version-check
grep --quiet --line-regexp 'Requires-Python: >=3.15' "$venv"/lib/*/site-packages/cdk8s_data-*/METADATA

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

same_bytes() {
  local name=$1 python=$2 typescript=$3
  CDK8S_OUTDIR=$work/$name/python "$venv/bin/python" "$python"
  CDK8S_OUTDIR=$work/$name/typescript npx tsx --tsconfig test/tsconfig.json "$typescript"
  test -n "$(ls "$work/$name/typescript")"
  diff -r "$work/$name/typescript" "$work/$name/python"
}

same_bytes quickstart examples/quickstart-python/main.py examples/quickstart/main.ts

# The wheel also installs the command. The launcher that jsii generates fails with this variable.
JSII_RUNTIME_PACKAGE_CACHE=enabled build/each-command.sh "$PWD/$venv/bin/cdk8s-data" "$work/quickstart/python"

# Prints the first block of the guide in a language.
guide_program() {
  awk -v fence="\`\`\`$1" '$1 == fence { on = 1; next } on && /^```$/ { exit } on' docs/guide.md
}
guide_program python > "$work/guide.py"
guide_program ts > "$work/guide.ts"
ln -s "$PWD/node_modules" "$work/node_modules"
same_bytes guide "$work/guide.py" "$work/guide.ts"

same_bytes shop examples/shop-python/main.py examples/shop/main.ts
same_bytes engine test/python/log_engine.py test/python/log-engine.ts

# The Python programs of the baseline, beside the same in TypeScript.
baseline=test/fixtures/released/260261f6/programs
same_bytes baseline-quickstart "$baseline/quickstart-python/main.py" "$baseline/quickstart/main.ts"
# The shop needs the changelog's step for Spark.
mkdir "$work/upgraded"
cp -r "$baseline/shop" "$baseline/shop-python" "$work/upgraded"
accept='Risk.accept(Rule.SECURITY_LEAST_PRIVILEGE, "one team owns both")'
sed -i "s/^  PostgresVersion,/& Risk, Rule,/; s/executors: replicas,/& acceptedRisks: [$accept.limitedTo('namespace')],/" "$work/upgraded/shop/main.ts"
sed -i "s/^    PostgresVersion,/& Risk, Rule,/; s/executors=replicas,/& accepted_risks=[$accept.limited_to('namespace')],/" "$work/upgraded/shop-python/main.py"
same_bytes baseline-shop "$work/upgraded/shop-python/main.py" "$work/upgraded/shop/main.ts"

"$venv/bin/python" test/python/first_runs.py
"$venv/bin/python" test/python/printed_fixes.py
