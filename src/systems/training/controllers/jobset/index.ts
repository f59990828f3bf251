export * from './jobset-controller';
export * from './props';
