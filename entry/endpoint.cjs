exports.endpoint = undefined;
try {
  module.exports = require('../dist/endpoint.js');
} catch (error) {
  // Check for `dist` only after a failure, because a bundled application contains the code but not the folder.
  require('./built.cjs');
  throw error;
}
