import { hash } from 'node:crypto';
import { accept, defineCommand, reject, type EventHandlers } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import { field } from '../../../events/fields.ts';

interface DomainBlocksState {
  /** Keyed by `digestDomain`. */
  blockedDomains: Record<string, true> | null;
}

/** Domains are hashed, so that actor state and snapshots contain no user text. */
const digestDomain = (domain: string): string => hash('sha256', domain, 'base64url').slice(0, 16);

// The commands have no `conflictKey`, because all blocked domains share one limit.

const blockDomain = defineCommand('BlockDomain', {
  rateLimit: 'unlimited',
  format: 8,
  fields: { domain: field.nonEmptyText },
  fingerprint: ['domain'],
  decide({ domain }, { blockedDomains }: DomainBlocksState) {
    if (blockedDomains?.[digestDomain(domain)]) return accept();
    if (Object.keys(blockedDomains ?? {}).length >= limits.blockedDomainsMax) return reject('too-many-blocked-domains');
    return accept({ type: 'DomainBlocked', domain });
  },
});

const unblockDomain = defineCommand('UnblockDomain', {
  format: 8,
  fields: { domain: field.nonEmptyText },
  fingerprint: ['domain'],
  decide: ({ domain }, { blockedDomains }: DomainBlocksState) =>
    blockedDomains?.[digestDomain(domain)] ? accept({ type: 'DomainUnblocked', domain }) : accept(),
});

const handlers: EventHandlers<DomainBlocksState> = {
  DomainBlocked: (state, { domain }) => ((state.blockedDomains ??= {})[digestDomain(domain)] = true),
  DomainUnblocked: (state, { domain }) => delete state.blockedDomains?.[digestDomain(domain)],
};

export const domainBlockCommands = {
  initial: { blockedDomains: null } as DomainBlocksState,
  rejections: ['too-many-blocked-domains'],
  commands: [blockDomain, unblockDomain],
  handlers,
} as const;
