// Reduces the package.json in the current folder to the dependencies that the bundles do not contain, so that an installation does not
// hold the others twice. docker/Dockerfile and `trim-tarball.mjs` run this on a copy.
import { readFileSync, writeFileSync } from 'node:fs';

const read = (path) => JSON.parse(readFileSync(path, 'utf8'));
const [manifest, { external }] = [read('package.json'), read('dist/packages.json')];
const dependencies = Object.fromEntries(Object.entries(manifest.dependencies).filter(([name]) => external.includes(name)));
writeFileSync('package.json', `${JSON.stringify({ ...manifest, dependencies }, null, 2)}\n`);
