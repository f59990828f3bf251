// The suites of the layouts for Argo CD and Flux.
import { declared } from './app';
import { rootApplication, rootKustomization } from './deletions';
import { declaredHookApp } from './hook-app';
import { Suite } from '../harness/suite';
import { BASH } from '../images/bash/recipe';
import { POSTGRESQL } from '../images/postgresql/recipe';
import { OWN_OPERATOR } from '../operators/own/example';

export const GITOPS_SUITES: readonly Suite[] = [
  {
    name: 'gitops',
    file: 'gitops/tests/gitops.test.ts',
    about:
      'the layouts for Argo CD and Flux can be applied in order and all at once, and protected objects are kept; the tools are simulated',
    worlds: [],
    example: OWN_OPERATOR, // for its operator
    declared,
    powerOverNodes: true, // no registry has the controller's image
    nodes: true,
    long: true, // because of its builds
  },
  {
    name: 'flux',
    file: 'gitops/tests/flux.test.ts',
    about: 'Flux applies its layout in order, and prunes, keeps and substitutes as configured',
    worlds: [],
    example: OWN_OPERATOR,
    declared,
    powerOverNodes: true,
    nodes: true,
    flux: true,
    long: true, // because of its builds
  },
  {
    name: 'argo-cd',
    file: 'gitops/tests/argo-cd.test.ts',
    about: 'Argo CD applies its layout all at once and in waves, and prunes and keeps objects as configured',
    worlds: [],
    example: OWN_OPERATOR,
    declared,
    powerOverNodes: true,
    nodes: true,
    argoCd: true,
    long: true, // because of its builds
  },
  {
    name: 'gitops-deletions',
    file: 'gitops/tests/deletions.test.ts',
    about: 'Argo CD and Flux delete the PersistentVolumeClaims that `check` reports, and no others',
    worlds: [],
    declared: () => [rootApplication('https://git.example.com/shop/shop.git'), rootKustomization()],
    commands: ['check'],
    powerOverNodes: true,
    nodes: true,
    argoCd: true,
    flux: true,
    long: true, // because of its builds
  },
  {
    name: 'argo-cd-hooks',
    file: 'gitops/tests/argo-cd-hooks.test.ts',
    about: 'Argo CD installs and upgrades an app whose migration is a granted hook of Helm',
    worlds: [],
    declared: declaredHookApp,
    images: [POSTGRESQL, BASH],
    powerOverNodes: true,
    nodes: true,
    argoCd: true,
    long: true, // because of its builds
  },
];
