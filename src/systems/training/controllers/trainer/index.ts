export * from './kubeflow-trainer';
export * from './props';
