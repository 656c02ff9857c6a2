import { resolve } from 'node:path';
import { answer, jsonOption, moderated, systemSettings } from '../command.ts';
import type { CommandModule } from '../command.ts';
import { aHandle } from '../../operations/jobs/job.ts';
import { exportJob } from '../../operations/admin/export.ts';

export const exportUser: CommandModule = {
  spec: {
    name: 'user export',
    summary: 'Write what "Export my data" gives a user: a ZIP with pages, pictures, ActivityStreams and CSV.',
    positionals: [
      { name: 'HANDLE', description: 'whose data it is' },
      { name: 'FILE', optional: true, description: 'where it goes (default: HANDLE.zip)' },
    ],
    options: jsonOption,
    settings: [...systemSettings.settings, 'publicUrl'],
    environment: [...systemSettings.environment, 'media'],
  },
  async run(given, context) {
    const handle = aHandle(given.positionals[0], 'handle');
    const file = resolve(given.positionals[1] ?? `${handle}.zip`);
    const place = await moderated(given);
    const result = await context.doJob(exportJob, { handle, file, publicUrl: place.config.publicUrl }, place);
    return answer(given, context, result, `Saved the data of ${handle} to ${file}. Its links lead to ${result.publicUrl}.`);
  },
};
