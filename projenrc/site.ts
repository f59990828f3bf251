// The website of the manual. site/ has its own package.json, because an install from git installs the library's
// devDependencies.
import { cdk8s, github } from 'projen';
import { RUNS_ON } from './runner';
import { NATIVE_TSC } from './tests';

const { JobPermission } = github.workflows;

/** Adds the site's tasks and its workflow. `install` has the steps that install the library's dependencies. */
export function configureSite(project: cdk8s.ConstructLibraryCdk8s, install: github.workflows.JobStep[]): void {
  project.gitignore.exclude('/site/dist/');
  project.npmignore?.exclude('/site/');
  project.tryFindObjectFile('.github/dependabot.yml')!.addToArray('updates', {
    'package-ecosystem': 'npm',
    'versioning-strategy': 'lockfile-only',
    'directory': '/site',
    'schedule': { interval: 'monthly' },
    'labels': ['dependencies'],
  });
  defineTasks(project);
  defineWorkflow(project, install);
}

function defineTasks(project: cdk8s.ConstructLibraryCdk8s): void {
  const installGenerator = { exec: 'npm ci --prefix site --no-audit --no-fund' };
  project.addTask('site', {
    description: 'Build the website of the manual in site/dist',
    steps: [installGenerator, { exec: 'site/node_modules/.bin/vitepress build site' }],
  });
  project.addTask('site:dev', {
    description: 'Serve the website of the manual, and reload a page when it changes',
    steps: [installGenerator, { exec: 'site/node_modules/.bin/vitepress dev site' }],
  });
  project.addTask('test:site', {
    description: 'Check the source of the website, and test its pages and its search in Chromium (after site)',
    steps: [
      { exec: `${NATIVE_TSC} -p site` },
      { exec: 'eslint site/.vitepress' },
      { exec: 'oxlint --type-aware site/.vitepress' },
      { exec: 'jest --ci --config test/setup/browser.config.cjs test/site' },
    ],
  });
}

function defineWorkflow(project: cdk8s.ConstructLibraryCdk8s, install: github.workflows.JobStep[]): void {
  const onMain = "github.ref == 'refs/heads/main'";
  const workflow = project.github!.addWorkflow('site');
  workflow.on({ pullRequest: {}, push: { branches: ['main'] }, workflowDispatch: {} });
  workflow.addJob('build', {
    runsOn: RUNS_ON, // it has Chrome
    permissions: { contents: JobPermission.READ },
    timeoutMinutes: 20,
    env: { SITE_BASE: '/${{ github.event.repository.name }}/' }, // GitHub Pages serves a site below its repository's name
    steps: [
      ...install,
      { run: 'npm run site' },
      { run: 'npm run test:site' },
      { if: onMain, uses: 'actions/upload-pages-artifact@v5', with: { path: 'site/dist' } },
    ],
  });
  workflow.addJob('deploy', {
    if: onMain,
    needs: ['build'],
    runsOn: RUNS_ON,
    permissions: { pages: JobPermission.WRITE, idToken: JobPermission.WRITE },
    environment: { name: 'github-pages', url: '${{ steps.deployment.outputs.page_url }}' },
    concurrency: 'github-pages',
    timeoutMinutes: 15,
    steps: [{ id: 'deployment', uses: 'actions/deploy-pages@v5' }],
  });
}
