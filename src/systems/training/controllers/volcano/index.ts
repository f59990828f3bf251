export * from './volcano';
export * from './props';
