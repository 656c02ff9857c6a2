import type { CommandGroup } from '../command.ts';
import * as copy from './log-copy.ts';
import * as repair from './log-repair.ts';

export const group: CommandGroup = {
  name: 'log',
  summary: 'Copy or repair an event log.',
  actions: { copy, repair },
  originalAction: 'copy',
};
