import { createPostRule } from '../../network/extension/rule/post-rule.ts';
import type { JobServices } from '../../network/model/jobs/job.ts';
import type { Wiring } from './wiring.ts';

type ExtensionServices = Pick<JobServices, 'extension' | 'extensionFeeds' | 'extensionTables' | 'postRule' | 'inspectsPosts'>;

export async function openExtension({ ports, extension }: Wiring, { settings }: Pick<JobServices, 'settings'>): Promise<ExtensionServices> {
  return {
    extension,
    extensionFeeds: extension
      ? (await import('../../network/extension/feeds/declared.ts')).createExtensionFeeds(extension, ports.clock)
      : new Map(),
    extensionTables: extension && (await import('../../network/extension/tables/reader.ts')).openTables(extension, ports),
    postRule: await createPostRule(extension, settings),
    inspectsPosts: extension?.beforePost !== undefined,
  };
}
