import { describe, expect, it } from 'vitest';
import { adapterViolations } from '../support/adapter-rules.ts';
import { importCycles, importOrderViolations } from '../support/import-order.ts';
import { importsOf, sourceFiles } from '../support/source-files.ts';

const files = sourceFiles('src');

describe('the import order', () => {
  it('holds', () => {
    expect(importOrderViolations(files), 'See "Layers" in docs/contributing/architecture.md.').toEqual([]);
  });

  it.for([
    ['a later area', 'src/network/graph/a/x.ts', "import { y } from '../../feeds/b/y.ts';"],
    ['a later layer of federation', 'src/network/federation/delivery/x.ts', "import { y } from '../inbox/y.ts';"],
    ['a type of a later layer', 'src/actors/x.ts', "import type { Y } from '../network/model/y.ts';"],
    ['a folder of the same rank', 'src/transport/x.ts', "await import('../events/y.ts');"],
    ['the assembly of all features', 'src/network/integration/a/x.ts', "import { y } from '../../y.ts';"],
    ['the site', 'src/api/x.ts', "import { y } from '../../web/y.ts';"],
    ['a service of a later area', 'src/network/graph/a/x.ts', 'const { database, late } = context.services;'],
    ['a file outside the layers', 'src/x.ts', ''],
  ] as const)('is broken by %s', ([, path, text]) => {
    const declaration = { path: 'src/network/feeds/b/feature.ts', text: '  interface NetworkServices {\n    readonly late: Late;\n  }' };
    expect(importOrderViolations([declaration, { path, text }])).toEqual([expect.stringContaining(path)]);
  });
});

describe('the engine', () => {
  it('starts a node and its workers without importing the social network', () => {
    const byPath = new Map(files.map((file) => [file.path, file]));
    const reached = new Set(['src/node/launch.ts', 'src/node/cores/worker.ts']);
    const violations: string[] = [];
    for (const path of reached)
      for (const { target = '', line } of importsOf(byPath.get(path)!))
        if (target.startsWith('src/network/')) violations.push(`${path}:${line} imports ${target}`);
        else if (byPath.has(target)) reached.add(target);
    expect(violations, 'Add a hook to src/node/application.ts.').toEqual([]);
  });
});

describe('import cycles', () => {
  it('do not exist', () => {
    expect(importCycles(files)).toEqual([]);
  });

  it('are found through type-only and dynamic imports', () => {
    const cycle = [
      { path: 'src/a.ts', text: "import { b } from './x/b.ts';" },
      { path: 'src/x/b.ts', text: "import type { C } from './c.ts';" },
      { path: 'src/x/c.ts', text: "const { a } = await import('../a.ts');" },
    ];
    expect(importCycles(cycle)).toEqual([['src/a.ts', 'src/x/b.ts', 'src/x/c.ts']]);
  });
});

describe('adapters', () => {
  it('only call use cases', () => {
    expect(files.flatMap(adapterViolations), "Move this into a use case in the feature's service.ts.").toEqual([]);
  });

  it.for([
    ['SQL', 'src/cli/x.ts', "await session.query({ text: 'select 1' });"],
    ['the database', 'src/api/rest/x.ts', 'await findLists(context.services.database);'],
    ['a command', 'src/network/graph/a/resolvers.ts', 'await sendCommand(context, command);'],
    ['a resolver', 'src/api/mastodon/x.ts', "import { resolvers } from '../../network/graph/a/resolvers.ts';"],
    ['GraphQL in a use case', 'src/network/graph/a/service.ts', "import { y } from '../../model/graphql/y.ts';"],
  ] as const)('are caught using %s', ([, path, text]) => {
    expect(adapterViolations({ path, text })).toHaveLength(1);
  });
});
