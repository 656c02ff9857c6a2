import { ConfigError, type Config } from '../config/config.ts';
import { hint } from '../text/spelling-hint.ts';

/**
 * Completes the validation of the settings, which cannot import the list of event types.
 * @throws {ConfigError}
 */
export async function checkWebhookTypes({ webhook }: Config): Promise<void> {
  if (webhook?.types === undefined) return;
  const known: string[] = (await import('../network/event-feed.ts')).publicEvents.map(({ type }) => type);
  const unknown = webhook.types.find((type) => !known.includes(type));
  if (unknown === undefined) return;
  const advice = hint(unknown, known) || `: use ${known.toSorted().join(', ')}`;
  throw new ConfigError(`STARLING_WEBHOOK_TYPES: "${unknown}" is not an event type${advice}`);
}
