import { accept, defineCommand } from '../../../actors/decider.ts';
import { operatorOnly } from '../../model/values/operator-flag.ts';
import { checkChannelCommand, type ChannelState } from '../channels/state.ts';
import { notifyDefaultField } from './events.ts';

/** It has no effect if a manager or another gateway was faster. `byOperator` lets it reach a suspended channel. */
const initializeNotifyDefault = defineCommand('InitializeNotifyDefault', {
  rateLimit: 'unlimited',
  format: 10,
  fields: { setting: notifyDefaultField, byOperator: operatorOnly },
  fingerprint: [],
  decide: ({ setting }, { notifyDefault }: ChannelState) =>
    notifyDefault ? accept() : accept({ type: 'ChannelNotifyDefaultSet', setting }),
});

export const notifyDefaultCommands = {
  initial: {},
  rejections: [],
  commands: [initializeNotifyDefault],
  handlers: {},
  guard: checkChannelCommand,
} as const;
