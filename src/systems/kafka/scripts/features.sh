#!/usr/bin/env bash
# Task that upgrades the metadata version, and the other features with it, to the declared release. Running it again changes nothing.
#
# Guarantees:
# - It exits immediately if the metadata has the declared version. The other features then stay unchanged, because they may have been
#   lowered on purpose.
# - It upgrades older metadata by `upgrade --release-version`, which sets every feature to the level of that release: all of them or none
#   (FeatureControlManager.updateFeatures).
# - Kafka rejects the upgrade while a registered broker or controller does not support the version, even if that member is down. The task then
#   prints the member, and tries again.
# - It never lowers the metadata version. If that would be necessary, or if Kafka will always reject the upgrade, the task fails permanently.
#
# Environment: METADATA_VERSION, the release, such as `4.3`; the other variables as in task.sh and kafka-member.sh.
# shellcheck source=kafka-task.sh
. "$(dirname "${BASH_SOURCE[0]}")/kafka-task.sh"


# Stores the version of the metadata in $version, such as `4.3-IV0`, or `UNKNOWN 99` if the version is newer than the tool.
finalized() {
  job_tool kafka-features.sh describe >"$work/features" || return 1
  version=$(sed -nE 's/^Feature: metadata\.version[[:space:]].*FinalizedVersionLevel: (.*[^[:space:]])[[:space:]]+Epoch: .*$/\1/p' "$work/features")
  [ -n "$version" ] || { tell 'waiting: kafka-features shows no metadata.version'; return 1; }
}

# older A B: succeeds if release A is older than release B.
older() {
  ((${1%%.*} < ${2%%.*} || (${1%%.*} == ${2%%.*} && ${1#*.} < ${2#*.})))
}

raise() {
  local words
  job_tool kafka-features.sh upgrade --release-version "$METADATA_VERSION" >"$work/said" && return 0
  # The lines of all features end with the same reason, that of the first rejected feature.
  words=$(sed -nE 's/^Could not upgrade [^ ]+ to [0-9]+\. (.* had an error: )?//p' "$work/said" | head -n 1)
  [ -n "$words" ] || words=$(grep -hm 1 '^Unknown metadata.version' "$work/errors" || true)
  if grep -qE ' (Broker|[Cc]ontroller) [0-9]+ (only supports versions|does not support this feature|has not registered)' <<<"$words"; then
    tell "waiting: a member does not run the new version yet. ${words%.}. If it is a broker that is gone for good, unregister it:" \
      'kafka-cluster.sh unregister --id N'
  elif grep -qE '^(Invalid update version|Invalid metadata\.version|Unsupported metadata\.version|Unknown metadata\.version) ' <<<"$words"; then
    refuse "by Kafka: $words"
  elif [ -n "$words" ]; then
    tell "waiting: $words"
  fi
  return 1
}

# It is sufficient to compare releases, because Kafka maps a release to a single version, its last one (MetadataVersion.fromVersionString).
bring_about() {
  finalized || return 1
  case $version in
    UNKNOWN*) refuse "the metadata version ($version) is newer than the declared $METADATA_VERSION and than this Kafka supports; declare the Kafka version that ran before" ;;
  esac
  if older "$METADATA_VERSION" "${version%%-*}"; then
    refuse "the metadata version is $version and can't be lowered to $METADATA_VERSION; declare metadataVersion: '${version%%-*}'"
  fi
  older "${version%%-*}" "$METADATA_VERSION" || return 0
  stop_if_superseded
  raise || return 1
  echo "upgraded from $version:"
  cat "$work/said"
}

until_done bring_about
echo "the metadata version is $METADATA_VERSION"
