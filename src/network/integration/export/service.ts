import type { Readable } from 'node:stream';
import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { apiError } from '../../../gateway/errors.ts';
import { createSlots } from '../../../gateway/siblings.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { Language } from '../../../i18n/text.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import type { ExportSource } from '../../model/export/exporter.ts';
import type { FeatureParts } from '../../model/feature.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { findOwner } from './queries.ts';
import { isClosedTo } from '../../instance/members-only/setting.ts';

export interface Archive {
  readonly fileName: string;
  /** Starts writing the ZIP. */
  open(): Readable;
}

interface ExportPorts
  extends
    Pick<ExportSource, 'database' | 'logId' | 'evidenceLog' | 'namespace' | 'numericIds' | 'store' | 'publicUrl' | 'isClosedSite'>,
    Pick<NetworkServices, 'about'> {
  readonly features: readonly FeatureParts[];
}

/** Exports any account, so it is only for the operator's command line. Returns undefined if the user does not exist. */
export async function exportAccount(
  { features, about, ...ports }: ExportPorts,
  userId: UserId,
  language?: Language,
): Promise<Archive | undefined> {
  const user = await findOwner(ports.database, userId);
  if (user === undefined) return undefined;
  const [site, { createArchive }, exporters] = await Promise.all([
    about.read(),
    import('./archive.ts'),
    Promise.all(features.flatMap((feature) => (typeof feature.export === 'function' ? [feature.export()] : []))),
  ]);
  const source = { ...ports, user, siteName: site.name, language: language ?? site.language };
  return { fileName: `${user.handle}.zip`, open: () => createArchive(source, exporters) };
}

interface OwnExportInput {
  readonly language: Language | undefined;
  /** Resolves when the download has ended, successfully or not. Until then it counts towards the limit of concurrent exports. */
  readonly ended: Promise<unknown>;
}

/** Creates the use case that exports the viewer's account. Create one for each gateway, because it counts the running exports. */
export function createOwnExport(
  services: NetworkServices,
  features: readonly FeatureParts[],
): (context: Context, input: OwnExportInput) => Promise<Archive> {
  const running = createSlots('exports', { all: limits.exportsAtOnceMax, each: 1 }, services.siblings);
  return async (context, { language, ended }) => {
    const viewerId = viewerOf(context);
    if ((await running.take(viewerId)) !== 'taken') throw apiError('RATE_LIMITED', serverMessage('error.exportInProgress'));
    void ended.then(() => running.free(viewerId));
    await waitForLogTail(services);
    const { database, logId, evidenceLog, namespace, numericIds, about, images } = services;
    const ports = {
      database,
      logId,
      evidenceLog,
      namespace,
      numericIds,
      about,
      features,
      store: images.storage?.store,
      publicUrl: context.clientInfo.publicUrl,
    };
    const archive = await exportAccount({ ...ports, isClosedSite: isClosedTo(services, context.clientInfo) }, viewerId, language);
    if (archive === undefined) throw apiError('UNAUTHENTICATED');
    return archive;
  };
}
