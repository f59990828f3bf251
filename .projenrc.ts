import { cdk8s, github, javascript, typescript, YamlFile } from 'projen';
import { configureLint } from './projenrc/lint';
import { COMPLETE_PYTHON_PACKAGE, configureRelease, RELEASE_OPTIONS, TOOLCHAINS } from './projenrc/release';
import { RUNS_ON, SETUP_MICROMAMBA } from './projenrc/runner';
import { configureSite } from './projenrc/site';
import { configureTests } from './projenrc/tests';

const project = new cdk8s.ConstructLibraryCdk8s({
  name: 'cdk8s-data',
  description: 'cdk8s constructs for data-intensive systems on Kubernetes',
  author: 'cdk8s-data maintainers',
  authorAddress: 'maintainers@example.com',
  authorOrganization: true,
  repositoryUrl: 'https://github.com/cdk8s-data/cdk8s-data.git',
  defaultReleaseBranch: 'main',
  license: 'Apache-2.0',
  keywords: ['kubernetes', 'kafka', 'data'],
  packageManager: javascript.NodePackageManager.NPM,
  bin: { 'cdk8s-data': 'bin/cdk8s-data' },
  projenrcTs: true,
  runner: typescript.TypeScriptRunner.tsx({ typeCheck: false }), // so that ts-node is not needed

  minNodeVersion: '26.0.0',
  jsiiVersion: '~6.0.0',
  typescriptVersion: '~6.0.0', // the version in jsii
  cdk8sVersion: '2.68.11', // the minimum of cdk8s-plus-27
  constructsVersion: '10.3.0',
  peerDeps: ['cdk8s-plus-27@^2.9.0'],
  peerDependencyOptions: { pinnedDevDependency: false }, // cdk8s 2.68.11 itself was never published
  devDeps: [
    '@types/node@^26',
    'axe-core@^4', // checks the accessibility of the page of `survives`
    'cdk8s-cli@2.207.60', // 2.207.105 needs a later cdk8s than the one below
    'cdk8s-plus-27@^2.9.0',
    'cdk8s-plus-33@^2', // a later version, for tests; cdk8s-cli installs it too
    'cdk8s@2.70.106', // build/python.sh needs a version that PyPI has too
    'constructs@^10.3.0',
    'esbuild@^0.28', // the version of tsx
    'fast-check@^5',
    'kubernetes-models@^5', // only its types: src/core/manifests/k8s.ts
    'playwright-core@^1', // drives the Chromium of the machine, and downloads no browser
    'tsx@^4',
  ],
  bundledDeps: ['ignore@^7', 'js-yaml@^5', 'picomatch@^4', 'semver@^7', 'yaml@^2'], // jsii bundles dependencies that are not jsii libraries

  // Inline source maps would be most of the compiled files' size, and Node.js would read them at each start with tsx.
  tsconfig: {
    compilerOptions: {
      target: 'es2023', // the newest that jsii accepts
      lib: ['esnext'],
      module: 'nodenext',
      inlineSourceMap: false,
      inlineSources: false,
    },
  },
  tsconfigDev: {
    compilerOptions: { paths: { 'cdk8s-data': ['../build/checked-sources'] } }, // examples import the library by its name
    include: ['../examples/**/*.ts', '../bench/**/*.ts', '../build/**/*.ts', '../conformance/**/*.ts'],
    exclude: ['../examples/*/node_modules', 'fixtures/released'], // test/released compiles these after their upgrade
  },
  jest: false, // see configureTests
  eslint: false, // see configureLint
  workflowRunsOn: RUNS_ON,

  githubOptions: { mergify: false, pullRequestLint: false },
  pullRequestTemplate: false,
  stale: false,
  buildWorkflow: false, // it would commit generated files; the workflow below runs the tests
  depsUpgrade: false, // it needs a personal token; Dependabot does not
  dependabot: true,
  dependabotOptions: { scheduleInterval: github.DependabotScheduleInterval.WEEKLY, labels: ['dependencies'] },
  ...RELEASE_OPTIONS,
});

// Its Java package needs the jsii-runtime of the same version, and Maven Central has no later one.
project.addDevDeps('jsii-pacmak@1.140.0');
// That version prints a long warning on each run with Node.js 26.
project.tasks.addEnvironment('JSII_SILENCE_WARNING_UNTESTED_NODE_VERSION', 'true');
// 1.13.0 lists platform packages that were never published, which `npm ci` refuses.
project.package.addPackageResolutions('unrs-resolver@1.12.2');

// Editors, eslint and tsx use the nearest tsconfig.json. In these folders it extends the one of the tests.
for (const dir of ['examples', 'bench', 'build', 'conformance']) {
  const config = new javascript.TypescriptConfig(project, {
    fileName: `${dir}/tsconfig.json`,
    include: ['**/*.ts'],
    exclude: ['node_modules', '*/node_modules'],
    compilerOptions: {},
  });
  config.addExtends(project.tsconfigDev);
  project.npmignore?.exclude(`/${dir}/`);
}
project.gitattributes.addAttributes('/test/fixtures/released/**', 'linguist-generated');

// compile: the library reads shell scripts from lib/. This folder is deleted first, so that removed files are not
// published.
project.compileTask.reset('rm -rf lib');
// missing-dev-dependency asks for the minimum versions of the peers; see peerDependencyOptions.
project.compileTask.exec('jsii --silence-warnings reserved-word missing-dev-dependency');
project.compileTask.exec('node build/copy-scripts.mjs');
project.compileTask.exec('node build/shapes.mjs');
project.compileTask.exec('node build/bundle.mjs');
project.npmignore?.include('/lib/**/scripts/*');

// An install from git clones the repository and packs it: npm after `prepare`, pnpm and yarn after `prepack`.
project.setScript('prepare', 'node build/prepare.mjs');
project.setScript('prepack', 'node build/prepare.mjs');
// `npx cdk8s` looks for a newer CLI in the registry at each start, and prints a stack trace if there is no response.
// Only an environment variable disables that, and .npmrc can only set one through `node-options`.
project.npmrc.addConfig(
  'node-options',
  "${NODE_OPTIONS?} --import=data:text/javascript,process.env.CDK8S_CHECK_UPGRADE||='false'",
);
// The tools work without the install scripts of these dependencies. Without a decision here, npm lists them after each
// install.
project.package.addField(
  'allowScripts',
  Object.fromEntries(
    ['@parcel/watcher', '@swc/core', 'backport', 'esbuild', 'unrs-resolver'].map((name) => [name, false]),
  ),
);

// Python users run package:python in a fresh clone, so it compiles first.
project.tasks.tryFind('package:python')?.prependSpawn(project.compileTask);
project.tasks.tryFind('package:python')?.exec(COMPLETE_PYTHON_PACKAGE);

configureLint(project);
configureTests(project);

project.addTask('rosetta', {
  description: 'Compile the snippets of README.md and of the docstrings (after compile)',
  exec: 'jsii-rosetta extract --compile --fail --strict',
});
project.addTask('bench', {
  description: 'Measure synthesis',
  exec: 'tsx --expose-gc --tsconfig bench/tsconfig.json bench/synth.ts',
  receiveArgs: true,
});
project.addTask('conformance', {
  description: 'Prove the manifests on a real cluster (conformance/README.md)',
  // without a shell or a wrapper, so that quotes and signals reach the program
  execArgs: ['node', '--import', 'tsx', 'conformance/run.ts'],
  env: { TSX_TSCONFIG_PATH: 'conformance/tsconfig.json' }, // it resolves the import 'cdk8s-data'
  receiveArgs: true,
});
const proof = project.addTask('proof', {
  description: 'Write docs/reference/proof.md, and mark the proofs that are out of date (CONTRIBUTING.md)',
  execArgs: ['tsx', '--tsconfig', 'conformance/tsconfig.json', 'conformance/proof/command.ts'],
  receiveArgs: true,
});
project.addTask('generate', {
  description: 'Write all generated files',
  steps: [
    { spawn: project.defaultTask!.name },
    { spawn: project.compileTask.name },
    { spawn: 'docgen' },
    { execArgs: ['tsx', '--tsconfig', 'build/tsconfig.json', 'build/generate.ts'], receiveArgs: true },
    { spawn: proof.name },
  ],
});
project.addTask('lint:scripts', {
  description: 'Check the shell and Python scripts (needs micromamba and Python)',
  execArgs: ['build/with-tools.sh', 'build/lint-scripts.sh'],
  receiveArgs: true,
});
project.addTask('lint:workflows', {
  description: 'Check the workflows with actionlint (needs micromamba)',
  exec: 'build/with-tools.sh actionlint',
});
new YamlFile(project, '.github/actionlint.yaml', {
  // shellcheck objects to the style of projen's own steps.
  obj: { paths: { '.github/workflows/release.yml': { ignore: ['SC2015', 'SC2086', 'SC2236'] } } },
});
configureRelease(project);
for (const task of ['build', 'clobber', 'compat', 'eject', 'package', 'post-compile', 'pre-compile', 'watch']) {
  project.removeTask(task);
}

project.gitignore.exclude('.jsii.tabl.json', '/examples/*/dist/', '__pycache__/', '/.venv/');
project.npmignore?.exclude(
  '.jsii.tabl.json',
  '/.cache/',
  '/.ci/',
  '/.git-blame-ignore-revs',
  '/API.md',
  '/ARCHITECTURE.md',
  '/CONTRIBUTING.md',
  '/DESIGN.md',
  '/SECURITY.md',
  '/action.yml',
  '/build/',
  '/cdk8s.yaml',
  '/conformance/',
  '/docs/reference/proof.json',
  '/lib/cli/**/*.d.ts',
  '/rosetta/',
);

const onRunner = { runsOn: RUNS_ON, permissions: { contents: github.workflows.JobPermission.READ } };
const install = [
  github.WorkflowSteps.checkout(),
  { uses: 'actions/setup-node@v7', with: { 'node-version': '26', 'cache': 'npm' } },
  { run: 'npm ci' },
];

const tests = project.github!.addWorkflow('test');
tests.on({ pullRequest: {}, push: { branches: ['main'] }, workflowDispatch: {} });
tests.addJob('test', {
  ...onRunner,
  timeoutMinutes: 60,
  steps: [
    ...install,
    SETUP_MICROMAMBA,
    { run: 'npm test' },
    { run: 'build/with-tools.sh npm run test:tools' },
    { run: 'npm run lint' },
    { run: 'npm run proof -- --dry-run' },
    { run: 'npm run lint:scripts' },
    { run: 'npm run lint:workflows' },
  ],
});
tests.addJob('packages', {
  ...onRunner,
  timeoutMinutes: 45,
  steps: [
    ...install,
    ...TOOLCHAINS,
    { run: 'npm run package-all' },
    { run: 'npm run rosetta' },
    { run: 'build/install-packages.sh' },
    { run: 'build/fresh-app.sh' },
  ],
});

configureSite(project, install);

// The suites of .ci/run use stand-ins. This workflow pulls the official images (conformance/README.md).
const images = project.github!.addWorkflow('official-images');
images.on({ schedule: [{ cron: '17 4 * * 1' }], workflowDispatch: {} });
images.addJob('exist', {
  ...onRunner,
  timeoutMinutes: 20,
  steps: [...install, { run: 'npx tsx build/images/exist.ts' }],
});
for (const [cluster, suites] of Object.entries({ smoke: 'kafka-smoke shop-smoke images-smoke', shop: 'shop' })) {
  images.addJob(cluster, {
    ...onRunner,
    timeoutMinutes: 90,
    steps: [
      ...install,
      // https://kind.sigs.k8s.io/docs/user/known-issues/#pod-errors-due-to-too-many-open-files
      { run: 'sudo sysctl fs.inotify.max_user_watches=524288 fs.inotify.max_user_instances=512' },
      { run: `conformance/kind/prepare.sh ${cluster}` },
      { run: `npm run conformance -- ${suites} --kubeconfig ~/.kube/config` },
      { if: 'failure()', run: 'kubectl get events --all-namespaces --sort-by=.lastTimestamp' },
    ],
  });
}

project.synth();
