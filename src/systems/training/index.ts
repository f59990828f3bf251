export * from './controllers/jobset';
export * from './controllers/trainer';
export * from './controllers/training-operator';
export * from './controllers/volcano';
export * from './jax';
export * from './pytorch';
export * from './tensorflow';
