export * from './cloud-native-pg';
export * from './props';
