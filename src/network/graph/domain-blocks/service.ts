import { limits } from '../../../config/limits.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { hostOfHandle } from '../../../text/addresses.ts';
import { parseDomain } from '../../../text/domain-rule.ts';
import type { Context } from '../../model/context.ts';
import { waitForAtLeast, type AtLeast } from '../../model/read-your-writes.ts';
import { fail, toResult, type IdempotentInput, type Result } from '../../model/result.ts';
import { findBlockedDomains } from './queries.ts';

interface DomainInput extends IdempotentInput {
  readonly domain: string;
}

export const blockDomain = (context: Context, input: DomainInput): Promise<Result> => changeBlock(context, 'BlockDomain', input);
export const unblockDomain = (context: Context, input: DomainInput): Promise<Result> => changeBlock(context, 'UnblockDomain', input);

export async function listBlockedDomains(context: Context, { atLeast }: AtLeast = {}): Promise<readonly string[]> {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return context.loaders.once('blocked domains', () => findBlockedDomains(context.services.database, viewerId));
}

export async function hasBlockedDomain(context: Context, { handle }: { readonly handle: string }): Promise<boolean> {
  const domain = hostOfHandle(handle);
  return domain !== undefined && context.viewerId !== null && (await listBlockedDomains(context)).includes(domain);
}

async function changeBlock(context: Context, type: 'BlockDomain' | 'UnblockDomain', input: DomainInput): Promise<Result> {
  viewerOf(context);
  const domain = parseDomain(input.domain);
  if (domain === undefined) return fail('domain-invalid', 'domain');
  const reply = await sendCommand(context, { type, domain }, input.commandId);
  // The block decides who may follow, so it should apply at every gateway before it is confirmed.
  if (reply.accepted) await context.services.caughtUp.waitFor(['network'], reply.position, limits.caughtUpTimeoutMs);
  return toResult(reply, 'domain');
}
