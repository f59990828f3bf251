import { DEFAULT_FOLDER, EXCLUDE_HELP } from '../command/inputs';

/**
 * The default file, in the working directory. Its name does not end like that of a YAML file, so kubectl and GitOps
 * tools don't treat it as a manifest.
 */
export const ACCEPTED_FILE = 'cdk8s-data.accepted';

/** The text of `--help`. */
export const USAGE = `cdk8s-data check --previous <folder> [<folder>]
cdk8s-data check --base <commit> [<folder>]

Compares new manifests with the previous ones and reports the effect of applying each change.

  --previous <folder>  the previous manifests, such as those that were applied last
  <folder>             the new manifests (default: ${DEFAULT_FOLDER}, or else .). Both can be a folder, a file, or - for standard input
  --base <commit>      take the previous manifests from git, such as origin/main
  --pull               pull remote charts with helm, from the repositories that the previous manifests name
  --pull-from <url>    pull them from this repository or registry; can be repeated
  --charts <folder>    remote charts from helm pull, with which releases are rendered
  --exclude <path>     ${EXCLUDE_HELP}
  --allow <rule-id>    accept all findings of a rule; can be repeated
  --accepted <file>    reviewed findings, each with object, rule and reason (default: ${ACCEPTED_FILE})
  --strict             also fail if a change was not judged, or if a system survives less
  --fail-on <effect>   also fail for downtime, or for any restart that is not held: downtime or restart
  --all                list objects and fields instead of the changes of the program, and also the changes that were
                       not judged and have no sign of data
  --json               print JSON
  --markdown           print Markdown for a comment on a pull request; without --all, print nothing if no change
                       touches data or fails a rule
  --github             print annotations for GitHub Actions
  --help               print this text

Examples:
  cdk8s-data check --base origin/main
  cdk8s-data check --previous deployed dist --allow change/scale-in
  cdk8s-data check --base origin/main clusters --exclude staging --markdown

Exit code: 0 if no change is worse than data movement; 1 if one needs two steps, is impossible,
is forbidden by Kubernetes or destroys data; 2 if the command is wrong or a file cannot be read.
`;
