#!/usr/bin/env bash
# Installs the library in a fresh app in two ways, from a packed tarball and from git, and runs the
# README's program and all commands with each. Run `npm run compile` first, and commit, because npm installs the last commit from git.
# With the absolute path of a tarball as argument, it installs only that one.
set -euo pipefail
cd "$(dirname "$0")/.."
repo=$PWD
export LC_ALL=C # the same order of file names everywhere

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
tarball=${1:-$work/$(npm pack --silent --pack-destination "$work")}
version() { node -p "'$1@' + require('./node_modules/$1/package.json').version"; }
peers=("$(version cdk8s)" "$(version cdk8s-plus-27)" "$(version constructs)")

CDK8S_OUTDIR=$work/source npx tsx --tsconfig examples/tsconfig.json examples/quickstart/main.ts
test -n "$(ls "$work/source")"

mkdir "$work/app"
cd "$work/app"
echo '{ "private": true }' > package.json

# The README's first program compiles with the installed library, and writes the same bytes as examples/quickstart in the repository.
readme_program() {
  awk '/^```ts nofixture$/ { on = 1; next } on && /^```$/ { exit } on' node_modules/cdk8s-data/README.md > main.ts
  "$repo/node_modules/typescript/bin/tsc" --noEmit --strict --skipLibCheck --target es2022 --module node16 \
    --types node --typeRoots "$repo/node_modules/@types" main.ts
  CDK8S_OUTDIR=$work/$1 "$repo/node_modules/.bin/tsx" main.ts
  diff -r "$work/source" "$work/$1"
  "$repo/build/each-command.sh" "$PWD/node_modules/.bin/cdk8s-data" "$work/$1"
}

install() {
  npm install --prefer-offline --omit=optional --no-audit --no-fund "$@"
}

echo 'The tarball contains the library and nothing else.'
install "$tarball" "${peers[@]}"
diff <(ls -A node_modules/cdk8s-data) - <<'FILES'
.jsii
CHANGELOG.md
LICENSE
README.md
bin
docs
lib
node_modules
package.json
validation.js
FILES
scripts_in() { (cd "$1" && find . -type f -path '*/scripts/*' ! -name tsconfig.json | sort); }
# The package has each script of the source, and the copies at the paths that manifests name.
diff <({ scripts_in "$repo/src" && scripts_in "$repo/lib"; } | sort -u) <(scripts_in node_modules/cdk8s-data/lib)
readme_program tarball

echo 'The faster launcher of the manual writes the same.'
ln -s "$repo/node_modules/tsx" node_modules/
awk '/^```yaml$/ { on = 1; next } on && /^```$/ { exit } on' node_modules/cdk8s-data/docs/install.md > cdk8s.yaml
CDK8S_CHECK_UPGRADE=false "$repo/node_modules/.bin/cdk8s" synth
diff -r "$work/source" dist
rm node_modules/tsx

if (($# > 0)); then
  exit
fi

echo 'An install from git has the same files.'
cp -r node_modules/cdk8s-data "$work/packed"
echo allow-git=root >> .npmrc # as in the README; npm 12 needs it
install "git+file://$repo"
# argparse publishes a file that its own `files` omits, so only some ways of packing it keep that.
rm -f {"$work/packed",node_modules/cdk8s-data}/node_modules/argparse/CHANGELOG.md
diff -r "$work/packed" node_modules/cdk8s-data
readme_program git
