import { appendFileSync } from 'node:fs';
import type { Reporter } from 'vitest/node';

/** `npm test` runs several vitests at once, and an early failure scrolls away. So each notes its own in the file `FAILURES`, which is shown at the end. */
// oxlint-disable-next-line import/no-default-export -- vitest loads a reporter this way
export default class NoteFailures implements Reporter {
  readonly onTestRunEnd: Reporter['onTestRunEnd'] = (modules, unhandled) => {
    for (const module of modules) {
      note(module.relativeModuleId, module.errors());
      for (const suite of module.children.allSuites()) note(`${module.relativeModuleId} > ${suite.fullName}`, suite.errors());
      for (const test of module.children.allTests('failed')) note(`${module.relativeModuleId} > ${test.fullName}`, test.result().errors);
    }
    note('outside of any test', unhandled);
  };
}

function note(where: string, errors: readonly { readonly message: string }[] = []): void {
  for (const { message } of errors) appendFileSync(process.env['FAILURES']!, `${where}\n  ${message.slice(0, 500)}\n`);
}
