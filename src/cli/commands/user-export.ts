import { open, rm } from 'node:fs/promises';
import { resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { userIdOf } from '../../events/ids.ts';
import { storeAt } from '../../media/storage.ts';
import { createAbout } from '../../network/instance/about/about.ts';
import { features } from '../../network/registry.ts';
import { exportAccount } from '../../network/reporting/export/service.ts';
import { answer, jsonOption, moderated, systemSettings } from '../command.ts';
import type { CommandModule } from '../command.ts';
import { waitUntilReadable } from '../control/as-operator.ts';
import { aHandle, aPath, aText, job, optional, readSideOf } from '../control/job.ts';
import { JobFailed } from '../control/protocol.ts';

export const exportUser: CommandModule = {
  spec: {
    name: 'user export',
    summary: 'Write what "Export my data" gives a user: a ZIP with pages, pictures, ActivityStreams and CSV.',
    positionals: [
      { name: 'HANDLE', says: 'whose data it is' },
      { name: 'FILE', optional: true, says: 'where it goes (default: HANDLE.zip)' },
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

export const exportJob = job(
  'export-user',
  { handle: aHandle, file: aPath, publicUrl: optional(aText) },
  async (node, { handle, file, publicUrl = node.publicUrl ?? node.url ?? 'http://localhost:8080' }, context) => {
    await waitUntilReadable(node, context);
    const { database } = readSideOf(node);
    const store = node.media && storeAt(node.media, node.clock, context);
    const ports = { database, logId: node.log.id, about: createAbout(node), features, store, publicUrl };
    const archive = await exportAccount(ports, userIdOf(handle, node.log.namespace));
    if (archive === undefined)
      throw new JobFailed('USER_NOT_FOUND', `there is no user "${handle}": "starling user list" shows who is there`);
    const opened = await open(file, 'wx', 0o600).catch((cause: NodeJS.ErrnoException) => {
      const why = cause.code === 'EEXIST' ? 'exists already' : `cannot be written by Starling (${cause.code})`;
      throw new JobFailed('EXPORT_FILE', `${file} ${why}: name another file`, { cause });
    });
    try {
      await pipeline(archive.open(), opened.createWriteStream(), { signal: context.signal });
    } catch (error) {
      await rm(file, { force: true });
      throw error;
    }
    return { handle, file, publicUrl };
  },
);
