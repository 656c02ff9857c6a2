import { describe, expect, it } from 'vitest';
import { rules, violations } from '../support/style-rules.ts';
import { sourceFiles, type SourceFile } from '../support/source-files.ts';

// The rules file contains examples of what it forbids.
const files = sourceFiles('src', 'test', 'web').filter(({ path }) => path !== 'test/support/style-rules.ts');

describe('code style', () => {
  it.for(rules.map((rule) => [rule.name, rule] as const))('%s', ([, rule]) => {
    const found = violations([rule], files).map(({ place, what }) => `${place} ${what}`);
    expect(found, `${rule.name}. Instead: ${rule.instead}`).toEqual([]);
  });

  it.for(rules.map((rule) => [rule.name, rule] as const))('detects a violation of: %s', ([, rule]) => {
    expect(rule.find(rule.bad)).not.toEqual([]);
  });

  it('accepts code that follows the rules', () => {
    const good: SourceFile[] = [
      { path: 'src/gateway/x.ts', text: "import { y } from '../actors/y.ts';\nimport type { Clock } from '../clock.ts';" },
      { path: 'src/actors/runtime/x.ts', text: "import { y } from '../../transport/y.ts';\n// Date.now() would not be testable.\n" },
      { path: 'src/node/node.ts', text: "import { y } from './gateway/y.ts';" },
      { path: 'src/platform/clock.ts', text: 'export const now = () => Date.now();' },
      { path: 'src/cli/commands/start.ts', text: "console.log('http://127.0.0.1'); /* Math.random() */ process.exit(1);" },
      { path: 'src/events/x.ts', text: 'socket.setTimeout(1);\n// ---- a section\nconst at = new Date(event.time);' },
      { path: 'src/transport/nats-transport.ts', text: "import { connect } from 'nats';" },
    ];
    expect(violations(rules, good)).toEqual([]);
  });
});
