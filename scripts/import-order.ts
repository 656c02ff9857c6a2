import { adapterViolations } from '../test/support/adapter-rules.ts';
import { importCycles, importOrderViolations } from '../test/support/import-order.ts';
import { sourceFiles } from '../test/support/source-files.ts';

const files = sourceFiles('src');
const cycles = importCycles(files).map((cycle) => `cycle: ${cycle.join(' -> ')}`);
for (const violation of [...importOrderViolations(files), ...files.flatMap(adapterViolations), ...cycles]) console.log(violation);
