#!/usr/bin/env node
// An old Node version could not even parse the program, so this check uses only syntax that every version with ES modules supports.
if (parseInt(process.versions.node, 10) >= 26) void import('./run-bundle.js');
else {
  console.error(
    'starling: Node 26 or later is needed, and this is ' + process.versions.node + ': install a newer one (https://nodejs.org)',
  );
  process.exitCode = 1;
}
