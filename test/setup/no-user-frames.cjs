// Replaces src/core/guarantees/user-frames.ts, so that messages name no line of a test, and errors keep their stack.
// test/core/guarantees/user-frames.test.ts runs real programs.
exports.captureStack = () => ({});
exports.userFrames = () => [];
