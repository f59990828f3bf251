export * from './confluent-operator';
export * from './props';
