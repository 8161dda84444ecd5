// A named import fails unless Node finds these names in the source. Declaring them lets the import reach built.cjs,
// which explains the problem.
exports.addFailoverStacks = exports.defineConfig = exports.FailoverCache = undefined;
exports.GlobalDatastoreFailover = exports.GlobalDatastoreTakeover = exports.GlobalDatastoreWitness = undefined;
require('./built.cjs');
module.exports = require('../dist/index.js');
