import { open, rm } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import { storeAt } from '../../media/storage.ts';
import { createAbout } from '../../network/instance/about/about.ts';
import { features } from '../../network/registry.ts';
import { exportAccount } from '../../network/integration/export/service.ts';
import { asOperator } from './as-operator.ts';
import { findTypedAccount, noSuchUser } from './find-account.ts';
import { handleArg, pathArg, textArg, defineOperation, optional, requireReadSide } from '../runtime/operation.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { readNumericIds } from '../../network/instance/rewinds/setting.ts';
import { readIsClosedSite } from '../../network/instance/members-only/setting.ts';

export const exportOperation = defineOperation(
  'export-user',
  { handle: handleArg, file: pathArg, publicUrl: optional(textArg) },
  async (node, { handle, file, publicUrl = node.publicUrl ?? node.url ?? 'http://localhost:8080' }, context) => {
    const account = await findTypedAccount(asOperator(node, context), handle, 'current or former');
    if (account === undefined) throw noSuchUser(handle);
    const { database } = requireReadSide(node);
    const store = node.media && storeAt(node.media, node.clock, context);
    const numericIds = await readNumericIds(node.log);
    const { id: logId, namespace } = node.log;
    const ports = { database, logId, evidenceLog: node.log, namespace, numericIds, about: createAbout(node), features, store, publicUrl };
    const archive = await exportAccount({ ...ports, isClosedSite: await readIsClosedSite(node) }, account.id);
    if (archive === undefined) throw noSuchUser(handle);
    const opened = await open(file, 'wx', 0o600).catch((cause: NodeJS.ErrnoException) => {
      const reason = cause.code === 'EEXIST' ? 'already exists' : `cannot be written by Starling (${cause.code})`;
      throw new OperationFailed('EXPORT_FILE', `${file} ${reason}: choose another file`, { cause });
    });
    try {
      await pipeline(archive.open(), opened.createWriteStream(), { signal: context.signal });
    } catch (error) {
      await rm(file, { force: true });
      throw error;
    }
    return { handle: account.handle, file, publicUrl };
  },
);
