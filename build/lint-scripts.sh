#!/usr/bin/env bash
# Runs shellcheck and shfmt on shell scripts, and ruff on Python, except for the files in build/unlinted-scripts.txt.
# `npm run lint:scripts` runs it with the pinned shellcheck and shfmt. It installs ruff itself, which needs Python.
# With --fix, it formats the files instead of printing the differences.
set -euo pipefail
cd "$(dirname "$0")/.."

readonly RUFF_VERSION=0.17.9
readonly VENV=node_modules/.cache/ruff-$RUFF_VERSION

install_ruff() {
  if [ ! -x "$VENV/bin/ruff" ]; then
    python3 -m venv "$VENV"
    "$VENV/bin/pip" install --quiet --disable-pip-version-check "ruff==$RUFF_VERSION"
  fi
}

# Prints the files of the project that are not exempt. The programs of releases are never edited.
linted_files() {
  git ls-files --cached --others --exclude-standard -- ':!test/fixtures/released' | grep --invert-match --line-regexp --fixed-strings --file build/unlinted-scripts.txt
}

is_shell() {
  local first_line=''
  IFS= read -r first_line < "$1" || true
  [[ $1 == *.sh || $first_line =~ ^#!.*[/\ ](ba)?sh$ ]]
}

shell=()
python=()
while IFS= read -r file; do
  if [ ! -f "$file" ]; then
    continue
  elif [[ $file == *.py ]]; then
    python+=("$file")
  elif is_shell "$file"; then
    shell+=("$file")
  fi
done < <(linted_files)

shfmt_mode=--diff
ruff_mode=(--diff)
if [ "${1:-}" = --fix ]; then
  shfmt_mode=--write
  ruff_mode=()
fi

shfmt "$shfmt_mode" --language-dialect bash --indent 2 --case-indent --space-redirects "${shell[@]}"
shellcheck --shell bash --external-sources --source-path SCRIPTDIR "${shell[@]}"

if ((${#python[@]} > 0)); then
  install_ruff
  "$VENV/bin/ruff" format --no-cache --line-length 150 "${ruff_mode[@]}" "${python[@]}"
  "$VENV/bin/ruff" check --no-cache "${python[@]}"
fi
echo "${#shell[@]} shell scripts and ${#python[@]} Python files pass"
