import { removeExtensionOperation } from '../../operations/admin/extension.ts';
import { adminOperationTarget, jsonOption, printResult, systemSettings, type CommandGroup, type CommandModule } from '../command.ts';

const remove: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'extension remove',
    summary: "Drop the extension's tables, and let gateways accept posts without its rule.",
    options: jsonOption,
    notes: [
      'First stop every node that has the extension, or restart it without --extension.',
      'Posts and records remain in the event log. If you start Starling with the extension again, it rebuilds the tables.',
    ],
  },
  async run(args, context) {
    const target = await adminOperationTarget(args);
    // STARLING_EXTENSION may still be set, but a temporary node must not load the module.
    const result = await context.doOperation(
      removeExtensionOperation,
      {},
      { ...target, config: { ...target.config, extension: undefined } },
    );
    const sentences = [
      ...(result.required === null ? [] : [`Posts no longer require the extension "${result.required}".`]),
      ...(result.droppedVersions === 0 ? [] : ['Dropped the tables of the extension.']),
    ];
    return printResult(args, context, result, sentences.join(' ') || 'There is no extension to remove.');
  },
};

export const group: CommandGroup = {
  name: 'extension',
  summary: 'Remove an extension.',
  actions: { remove },
};
