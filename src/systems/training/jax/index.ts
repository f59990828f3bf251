export * from './jax';
