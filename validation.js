// The validation plugin for cdk8s.yaml: docs/commands/survives.md#fail-a-ci-job-on-a-single-point-of-failure
module.exports = require('./lib/cli/survives/validation');
