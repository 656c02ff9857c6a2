import type { CommandGroup } from '../command.ts';
import { domainRuleActions } from './domain-rules.ts';

export const group: CommandGroup = {
  name: 'federation',
  summary: 'Check federation, and block or allow other servers.',
  actions: { ...domainRuleActions },
};
