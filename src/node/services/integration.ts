import { externalPosts } from '../../network/integration/migration/external-posts.ts';
import { openEventFeed } from '../../network/event-feed.ts';
import { startImportRunner } from '../../network/integration/import/runner.ts';
import { NotificationFeed } from '../../network/integration/notification-feed/feed.ts';
import type { JobServices } from '../../network/model/jobs/job.ts';
import type { Wiring } from './wiring.ts';

type IntegrationServices = Pick<JobServices, 'eventFeed' | 'notificationFeed' | 'imports' | 'externalPosts' | 'hasEmbeddedLog'>;

export function startIntegration(
  { ports, config, stack }: Wiring,
  { numericIds, settings }: Pick<JobServices, 'numericIds' | 'settings'>,
): IntegrationServices {
  const eventFeed = openEventFeed(ports);
  stack.push('event feed', () => eventFeed.close());
  const notificationFeed = new NotificationFeed({ ...ports, numericIds, settings });
  stack.push('notification feed', () => notificationFeed.close());
  const imports = startImportRunner(ports, config, async (task) =>
    (await import('../../import/member/importer.ts')).importAsMember(task, ports, config),
  );
  stack.push("members' imports", () => imports.close());
  return { eventFeed, notificationFeed, imports, externalPosts, hasEmbeddedLog: config.logEngine === 'lmdb' };
}
