import { importOrderViolations } from '../test/support/import-order.ts';
import { sourceFiles } from '../test/support/source-files.ts';

for (const violation of importOrderViolations(sourceFiles('src', 'web'))) console.log(violation);
