#!/usr/bin/env node
// An old Node version could not even parse the program, so this check uses only syntax that every version with ES modules supports.
const [major, minor] = process.versions.node.split('.').map(Number);
if (major > 20 || (major === 20 && minor >= 19)) void import('./run-bundle.js');
else {
  console.error(
    'starling: Node 20.19 or later is needed, and this is ' + process.versions.node + ': install a newer one (https://nodejs.org)',
  );
  process.exitCode = 1;
}
