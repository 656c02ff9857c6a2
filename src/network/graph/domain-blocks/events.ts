import { defineEvent, type DomainEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { addedRows } from '../../model/declarations/loss-rule.ts';
import { keepRestriction, switchedBy } from '../../model/declarations/undo-rule.ts';

const keepBlocked = keepRestriction('blocked domain', { ...switchedBy('DomainBlocked', 'DomainUnblocked'), per: 'domain' });

/** `domain` is the part of a remote handle after the "@". It does not include subdomains. */
export const domainBlockEvents = {
  /** Hides the domain's posts, notifications and direct messages from the user. Their follows with it are ended by later commands. */
  DomainBlocked: defineEvent('DomainBlocked', {
    generation: 6,
    fields: { domain: field.nonEmptyText },
    affects: ['timelines'],
    ifUndone: keepBlocked,
    ifLost: { recreate: [addedRows('domain_blocks', 'user_id as owner, domain')] },
    redaction: { placeholder: true },
  }),
  DomainUnblocked: defineEvent('DomainUnblocked', {
    generation: 6,
    fields: { domain: field.nonEmptyText },
    affects: ['timelines'],
    ifUndone: keepBlocked,
    ifLost: 'harmless',
    redaction: { placeholder: true },
  }),
};

export const changesDomainBlocks = ({ type }: DomainEvent): boolean => type === 'DomainBlocked' || type === 'DomainUnblocked';
