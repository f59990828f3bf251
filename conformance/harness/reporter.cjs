// Prints each test when it starts and ends. A suite takes minutes, and jest's default reporter prints only at the end of a file.
module.exports = class {
  onTestCaseStart(_test, info) { process.stdout.write(`… ${[...info.ancestorTitles, info.title].join(' ')}\n`); }

  onTestCaseResult(_test, result) {
    const seconds = ((result.duration ?? 0) / 1000).toFixed(0);
    process.stdout.write(`${{ passed: '✓', failed: '✗' }[result.status] ?? '-'} ${result.fullName} (${seconds} s)\n`);
    for (const message of result.failureMessages) { process.stdout.write(`    ${message.split('\n').slice(0, 6).join('\n    ')}\n`); }
  }
};
