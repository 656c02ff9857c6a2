import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

// Compares the manifests with what the last build recorded. CONTRIBUTING.md explains the rules.

type Versions = Readonly<Record<string, string>>;
type Manifest = Record<'dependencies' | 'devDependencies', Versions> & { readonly version: string };
type Lock = { packages: Record<string, { version?: string; dev?: true; optional?: true; link?: true; resolved?: string }> };

const read = (path: string): unknown => JSON.parse(readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8'));

const manifest = read('package.json') as Manifest;
const lock = read('package-lock.json') as Lock;
const build = read('dist/packages.json') as Record<'bundled' | 'external' | 'contents', string[]>;

test('the dependencies are exactly the packages that the build bundles, copies or leaves external', () => {
  const shipped = [...build.bundled, ...build.external];
  expect(Object.keys(manifest.dependencies).toSorted()).toEqual(shipped.toSorted());
});

test('every dependency has an exact version', () => {
  expect(Object.entries(manifest.dependencies).filter(([, version]) => !/^\d+\.\d+\.\d+(-[\w.]+)?$/.test(version))).toEqual([]);
});

test('each package is listed once, and the lock file calls none of the dependencies optional', () => {
  const names = Object.entries(manifest).flatMap(([key, versions]) => (/dependencies$/i.test(key) ? Object.keys(versions) : []));
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
  expect(Object.keys(manifest.dependencies).filter((name) => lock.packages[`node_modules/${name}`]!.optional)).toEqual([]);
});

test('the lock file marks nothing in the build as development-only', () => {
  const audited = Object.entries(lock.packages)
    .filter(([, { dev }]) => !dev)
    .map(([path, { version }]) => `${path.split('node_modules/').at(-1)}@${version}`);
  expect(build.contents).toContainEqual(expect.stringMatching(/^find-my-way@/));
  expect(build.contents.filter((each) => !audited.includes(each))).toEqual([]);
});

test.for(['package-lock.json', 'scripts/fedify/package-lock.json'])('%s names no download host', (path) => {
  expect(Object.values((read(path) as Lock).packages).filter(({ resolved, link }) => resolved !== undefined && !link)).toEqual([]);
});

test('the client and the lock file have the version of the server', () => {
  const versions = [(read('client/package.json') as Manifest).version, lock.packages['']!.version, lock.packages['client']!.version];
  expect(new Set(versions)).toEqual(new Set([manifest.version]));
});
