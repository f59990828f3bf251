#!/usr/bin/env bash
# Liveness probe of a Kafka member. The comment on `alive` in member.sh describes when it fails. Environment: as in kafka-member.sh.
set -euo pipefail

# shellcheck source=kafka-member.sh
. "$(dirname "${BASH_SOURCE[0]}")/kafka-member.sh"

alive
