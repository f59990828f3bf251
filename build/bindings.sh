#!/usr/bin/env bash
# Builds the packages for npm, Java and Go in dist/ for build/install-packages.sh, also where the registries lack the Java and Go packages of cdk8s. It generates
# those from the npm packages, so dist/ is not fit for a release; `npm run package-all` builds that.
# Run `npm run package:python` first, which compiles the library and builds the fourth package.
set -euo pipefail
cd "$(dirname "$0")/.."

readonly WITH_PEERS=(node_modules/constructs node_modules/cdk8s node_modules/cdk8s-plus-27 .)

rm -rf dist/js dist/java dist/go
npx jsii-pacmak --target js
npx jsii-pacmak --no-npmignore --target java --outdir dist "${WITH_PEERS[@]}"
npx jsii-pacmak --no-npmignore --target go --code-only --outdir dist "${WITH_PEERS[@]}"
