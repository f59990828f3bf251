export * from './k8ssandra-operator';
export * from './props';
