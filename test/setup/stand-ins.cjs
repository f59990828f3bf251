// Runs before jest starts its workers: a test can't change the PATH for the programs that cdk8s starts. examples/shop runs helm.
const { delimiter, join } = require('path');

module.exports = () => {
  process.env.PATH += delimiter + join(__dirname, '../../build/stand-ins');
};
