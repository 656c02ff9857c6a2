// Reduces the package.json in the current folder to the dependencies that the bundles do not contain. docker/Dockerfile runs this on a
// copy, so that the image does not hold the other packages twice.
import { readFileSync, writeFileSync } from 'node:fs';

const read = (path) => JSON.parse(readFileSync(path, 'utf8'));
const [manifest, { external }] = [read('package.json'), read('dist/packages.json')];
const dependencies = Object.fromEntries(Object.entries(manifest.dependencies).filter(([name]) => external.includes(name)));
writeFileSync('package.json', JSON.stringify({ ...manifest, dependencies, optionalDependencies: {} }));
