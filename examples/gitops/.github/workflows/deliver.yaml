# Compares a change with the deployed manifests. After a merge, commits the new manifests to the branch `deploy`, which Argo CD reads.
name: deliver
on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:
    inputs:
      allow:
        description: the id of a rule whose findings are meant, as `cdk8s-data check` names it
        default: ''

concurrency: ${{ github.event_name == 'pull_request' && github.ref || 'deliver' }}
permissions:
  contents: write

jobs:
  deliver:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - uses: actions/checkout@v6
        with:
          ref: deploy
          path: deployed
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - name: Synthesize
        run: npx cdk8s synth
        env:
          CDK8S_CHECK_UPGRADE: 'false'
      - name: Check
        run: npx cdk8s-data check --previous deployed/dist ${ALLOW:+--allow "$ALLOW"}
        env:
          ALLOW: ${{ inputs.allow }}
      - name: Commit
        if: github.event_name != 'pull_request' && github.ref == 'refs/heads/main'
        run: |
          set -eu
          rm -rf deployed/dist
          cp -R dist deployed/dist
          cd deployed
          git add --all dist
          if git diff --cached --quiet; then
            echo 'Nothing changed.'
            exit 0
          fi
          git -c user.name=deliver -c user.email=deliver@example.com commit --message "Manifests of $GITHUB_SHA"
          git push
