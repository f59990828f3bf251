export * from './strimzi-operator';
export * from './props';
