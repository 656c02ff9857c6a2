import { resolve } from 'node:path';
import { printResult, jsonOption, adminOperationTarget, systemSettings, type CommandModule } from '../command.ts';
import { handleArg } from '../../operations/runtime/operation.ts';
import { exportOperation } from '../../operations/admin/export.ts';

export const exportUser: CommandModule = {
  spec: {
    name: 'user export',
    summary:
      "Export a user's data as a ZIP file with HTML pages, images, ActivityStreams and CSV. Users can download the same file on the website.",
    positionals: [
      { name: 'HANDLE', description: 'the account to export' },
      { name: 'FILE', optional: true, description: 'the file to write (default: HANDLE.zip)' },
    ],
    options: jsonOption,
    settings: [...systemSettings.settings, 'publicUrl', 'backendOnly'],
    environment: [...systemSettings.environment, 'media'],
  },
  async run(args, context) {
    const handle = handleArg(args.positionals[0], 'handle');
    const file = resolve(args.positionals[1] ?? `${handle}.zip`);
    const target = await adminOperationTarget(args);
    const result = await context.doOperation(exportOperation, { handle, file, publicUrl: target.config.publicUrl }, target);
    return printResult(
      args,
      context,
      result,
      `Exported ${result.handle}'s data to ${file}. Links in the export point to ${result.publicUrl}.`,
    );
  },
};
