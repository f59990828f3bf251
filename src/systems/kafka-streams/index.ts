export * from './kafka-streams-application';
export * from './kafka-streams-options';
export * from './kafka-streams-version';
