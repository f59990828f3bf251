// The workflow `release`. CONTRIBUTING.md says how to start it, and which accounts it needs.
import { cdk8s, github, release } from 'projen';
import { RUNS_ON, SETUP_MICROMAMBA } from './runner';

const { JobPermission } = github.workflows;

/** The GitHub environment that holds the secrets, and that npm and PyPI trust. */
const ENVIRONMENT = 'release';

/** The command that follows jsii-pacmak. */
export const COMPLETE_PYTHON_PACKAGE = 'python3 build/python-package/complete.py dist/python';

/** The steps that install what jsii-pacmak needs for Python, Java and Go. The runners have Maven. */
export const TOOLCHAINS: github.workflows.JobStep[] = [
  { uses: 'actions/setup-python@v7.1.0', with: { 'python-version': '3.15' } },
  { uses: 'actions/setup-java@v6.3.0', with: { 'distribution': 'temurin', 'java-version': '25' } },
  { uses: 'actions/setup-go@v7.1.0', with: { 'go-version': '1.27', 'cache': false } },
];

/**
 * projen would build each package again in the job that has the credentials. Without these steps, it publishes the
 * files that were tested.
 */
const AS_TESTED = { prePublishSteps: [] };

export const RELEASE_OPTIONS = {
  releaseTrigger: release.ReleaseTrigger.workflowDispatch(),
  releaseEnvironment: ENVIRONMENT,
  releaseWorkflowSetupSteps: [...TOOLCHAINS, SETUP_MICROMAMBA],
  releaseWorkflowEnv: { RELEASE_VERSION: '${{ inputs.version }}' },
  workflowNodeVersion: '26',
  jsiiReleaseVersion: '0.2.1061', // publib runs with the credentials, so it is pinned
  releaseToNpm: false, // `configureRelease` adds the job, because this option has no AS_TESTED
  publishToPypi: { distName: 'cdk8s-data', module: 'cdk8s_data', trustedPublishing: true, ...AS_TESTED },
  publishToMaven: {
    javaPackage: 'io.github.cdk8sdata',
    mavenGroupId: 'io.github.cdk8s-data',
    mavenArtifactId: 'cdk8s-data',
    ...AS_TESTED,
  },
  publishToGo: { moduleName: 'github.com/cdk8s-data/cdk8s-data-go', packageName: 'cdk8sdata', ...AS_TESTED },
} satisfies Partial<cdk8s.ConstructLibraryCdk8sOptions>;

/** Completes the release of a project with `RELEASE_OPTIONS`. */
export function configureRelease(project: cdk8s.ConstructLibraryCdk8s): void {
  defineTasks(project);
  project.release!.publisher.publishToNpm({ trustedPublishing: true, npmProvenance: true });
  project.release!.addJobs({ provenance: provenanceJob() });

  const workflow = project.github!.tryFindWorkflow('release')!.file!;
  workflow.addOverride('on.workflow_dispatch.inputs.version', {
    description: 'The version, such as 1.2.0',
    required: true,
    type: 'string',
  });
  workflow.addOverride('jobs.release.if', "github.ref == 'refs/heads/main'");
  workflow.addOverride('jobs.release.permissions.contents', JobPermission.READ); // it runs the code of all dependencies
}

function defineTasks(project: cdk8s.ConstructLibraryCdk8s): void {
  const task = (name: string) => project.tasks.tryFind(name)!;

  // projen derives the version and the notes from Conventional Commits, which this project doesn't write.
  task('bump').reset('build/release-version.sh');
  task('bump').description = 'Set the version in RELEASE_VERSION, and write the notes of the release';
  project.removeTask('bump:releasable-commits');
  project.deps.removeDependency('commit-and-tag-version');

  task('package-all').reset();
  task('package-all').exec('rm -rf dist/java dist/go'); // build/bindings.sh leaves the packages of cdk8s there
  task('package-all').spawn(project.compileTask);
  task('package-all').exec('jsii-pacmak -v');
  task('package-all').exec(COMPLETE_PYTHON_PACKAGE);

  const steps = task('release');
  steps.reset();
  steps.spawn(task('proof'), { args: ['--check'] });
  steps.exec('rm -rf dist');
  steps.spawn(task('bump'));
  steps.spawn(project.testTask);
  steps.exec('build/with-tools.sh npm run test:tools');
  steps.spawn(task('lint'));
  steps.spawn(task('package-all'));
  steps.exec('build/install-packages.sh');
  steps.spawn(task('unbump'));
  steps.exec(release.Release.ANTI_TAMPER_CMD);
}

/**
 * npm and PyPI store the provenance of their packages. Maven Central gets none from publib, so GitHub stores it for all
 * files.
 */
function provenanceJob(): github.workflows.Job {
  return {
    name: 'Attest the provenance',
    needs: ['release', 'release_github'],
    if: '${{ !inputs.dry_run }}',
    runsOn: RUNS_ON,
    permissions: { contents: JobPermission.READ, idToken: JobPermission.WRITE, attestations: JobPermission.WRITE },
    steps: [
      github.WorkflowSteps.downloadArtifact({
        with: { artifactIds: ['${{ needs.release.outputs.artifact_id }}'], path: 'dist' },
      }),
      {
        uses: 'actions/attest-build-provenance@v4.1.0',
        with: { 'subject-path': ['dist/js/*.tgz', 'dist/python/*', 'dist/java/**/*.jar'].join('\n') },
      },
    ],
  };
}
