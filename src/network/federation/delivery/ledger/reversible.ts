import type { Context } from '../../../model/context.ts';
import type { RemoteActor } from '../../stores/actors/actor.ts';
import { findActor } from '../../stores/actors/queries.ts';
import type { ActivityHandler, Incoming } from '../../stores/actors/incoming.ts';
import { documentOf, hasType, uriOf, type Document } from '../../protocol/document.ts';
import { remoteContext, type FederatingServices } from '../../server/services.ts';
import { readTime } from '../../protocol/vocabulary/text.ts';
import {
  findActivityUri,
  isRetracted,
  markApplied,
  prolongRetractions,
  recordActivity,
  recordRetraction,
  restoreMistaken,
  retractAll,
  type Subject,
} from './queries.ts';

/** An activity that establishes a relation which an Undo ends. */
export interface Reversible {
  readonly kind: string;
  /** The activity types that mean it. */
  readonly types: readonly string[];
  /** A new activity replaces the earlier ones, so its Undo retracts them too. */
  readonly isExclusive?: true;
  /** Returns the account key or post id that an activity's `object` refers to. */
  findTarget(services: FederatingServices, objectUri: string): Promise<string | undefined>;
  /** Whether an Undo that names another id has overtaken the activity. */
  isWithdrawn?(services: FederatingServices, performed: Performed): Promise<boolean>;
  readEmoji?(activity: Document): string | undefined;
  /** Calls a use case. It must be safe to repeat. */
  set(context: Context, target: string, isOn: boolean): Promise<unknown>;
  /** Runs after each Undo. The activities that remain may mean something else than the one that was undone. */
  afterUndo?(context: Context, target: string): Promise<unknown>;
}

export interface Performed {
  readonly actor: RemoteActor;
  readonly uri: string;
  readonly published: number | undefined;
  readonly target: string;
  readonly emoji?: string | undefined;
}

/** An activity without an id is identified by its body. */
export function identify({ activity, actorUri, commandId }: Incoming): Pick<Performed, 'uri' | 'published'> {
  return { uri: uriOf(activity['id']) ?? `${actorUri}#${commandId}`, published: readTime(activity['published']) };
}

/** Applies an activity, unless it is a duplicate or its Undo has overtaken it. */
export async function perform(services: FederatingServices, reversible: Reversible, performed: Performed): Promise<void> {
  const { actor, uri, published, target, emoji } = performed;
  const [activity, subject] = [
    { actorUri: actor.uri, uri, emoji },
    { userId: actor.userId, kind: reversible.kind, target },
  ];
  if (!(await recordActivity(services.database, activity, subject, published))) return;
  if (await reversible.isWithdrawn?.(services, performed)) await recordRetraction(services.database, activity, 'fetch');
  if (!(await isRetracted(services.database, activity))) await reversible.set(remoteContext(services, subject), target, true);
  await endIfUndone(services, reversible, subject);
  await markApplied(services.database, activity);
}

export function reversibleHandler(reversible: Reversible): ActivityHandler {
  return async (incoming) => {
    const objectUri = uriOf(incoming.activity['object']);
    const target = objectUri && (await reversible.findTarget(incoming.services, objectUri));
    const emoji = reversible.readEmoji?.(incoming.activity);
    if (target) await perform(incoming.services, reversible, { actor: await incoming.ensureActor(), target, emoji, ...identify(incoming) });
    return true;
  };
}

export function undoHandler(reversibles: readonly Reversible[]): ActivityHandler {
  return async ({ services, activity, actorUri, commandId }) => {
    const { database } = services;
    const [uri, embedded = {}] = [uriOf(activity['object']), documentOf(activity['object'])];
    const published = readTime(activity['published'] ?? embedded['published']);
    const recorded = await recordRetraction(database, { actorUri, uri: uri ?? commandId }, commandId, published);
    // The activity may have created the account since this request was authenticated.
    const actor = await findActor(database, actorUri);
    const reversible = reversibles.find(({ kind, types }) => (recorded?.kind ? kind === recorded.kind : hasType(embedded, ...types)));
    if (!recorded || !actor || !reversible) return true;

    const objectUri = uriOf(embedded['object']);
    const target = recorded.target ?? (objectUri && (await reversible.findTarget(services, objectUri)));
    if (!target) return true;
    const subject = { userId: actor.userId, kind: reversible.kind, target };
    // Some servers name another activity than the one that they sent, so the Undo is also matched by who and what. An Undo without a date
    // spares what arrived after the activity that it names. The cutoff is stored, so a retry retracts the same activities.
    const isKnown = recorded.target !== null;
    const receivedAt = isKnown && published === undefined ? recorded.receivedAt : recorded.undoneAt;
    if (reversible.isExclusive || !isKnown) await retractAll(database, subject, commandId, { published, receivedAt });
    if (actor.isSuspended) await prolongRetractions(database, subject);
    await endIfUndone(services, reversible, subject);
    await reversible.afterUndo?.(remoteContext(services, subject), target);
    return true;
  };
}

/**
 * Ends the relation if the ledger has no activity left for it. Otherwise it changes nothing, because the local user may have ended the
 * relation. It checks again after each command, because a concurrent request may have sent the opposite one.
 */
export async function endIfUndone(services: FederatingServices, reversible: Reversible, subject: Subject): Promise<void> {
  for (let applied = true; ;) {
    if (!reversible.isExclusive && (await restoreMistaken(services.database, subject)))
      await reversible.set(remoteContext(services, subject), subject.target, (applied = true));
    const isOn = (await findActivityUri(services.database, subject)) !== undefined;
    if (isOn === applied) return;
    await reversible.set(remoteContext(services, subject), subject.target, isOn);
    applied = isOn;
  }
}
