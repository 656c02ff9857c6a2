import { computed, effect, untracked } from '@preact/signals';
import { ApiError, token } from '../../base/api.ts';
import { connection } from '../../base/live.ts';
import { stored } from '../../base/storage.ts';
import { say } from '../../ui/toast.tsx';
import { to } from '../../base/urls.ts';
import { t } from '../../base/texts.ts';
import { mutations } from './documents.ts';
import { keepFile } from '../instance/media/files.ts';
import { newCommandId, send } from './mutate.ts';
import { keepPost, pathOfPost, postOf, takeAnswer } from './posts.ts';
import { isScalable, pictureBytesMax } from '../instance/media/scale-picture.ts';
import { tooLarge } from '../instance/media/send-picture.ts';
import type { PollInput, Post } from './types.ts';
import { keepOnlyUploads, upload, uploadAgain, uploadOf } from '../instance/media/uploads.ts';
import { viewer } from './viewer.ts';
import type { WhoMayAnswer } from '../content/threads/participation.ts';

// What somebody writes is stored with each key: first as a draft, then as a letter in the outbox until the server has it.
// A letter keeps its `commandId`, so that sending it again after a lost answer or a reload posts nothing twice.

/** Who may answer a new post, or who is taken out of the talk of an answer. */
interface Audience {
  readonly whoMayAnswer?: WhoMayAnswer | undefined;
  readonly without?: readonly string[] | undefined;
}

/** They stay with the first post of a thread. */
interface Extras {
  readonly quote?: string | undefined;
  readonly poll?: PollInput | undefined;
}

export interface Draft extends Audience, Extras {
  readonly text: string;
  /** The texts of the posts that follow in a thread. */
  readonly further?: readonly string[];
  readonly warning: string | null;
  /** The warning that a reply started with. On its own, it does not count as something written. */
  readonly inheritedWarning?: string | null;
  readonly isUnlisted: boolean;
  readonly isForFollowers?: boolean | undefined;
  readonly pictures?: readonly Attachment[];
}

export interface Attachment {
  /** Names its file and its upload. */
  readonly key: string;
  readonly description: string;
}

export interface Letter {
  readonly commandId: string;
  readonly author: string;
  readonly input: Audience &
    Extras & {
      readonly text: string;
      readonly inReplyTo?: string;
      readonly contentWarning?: string;
      readonly visibility: Post['visibility'];
      readonly language?: string;
    };
  readonly pictures?: readonly Attachment[];
  /** The rest of a thread. Each post has its id from the start, so that two tabs send the same. */
  readonly further?: readonly { readonly commandId: string; readonly text: string }[];
  /** Why the server refuses it. Its author decides what becomes of it. */
  readonly refusal?: string;
}

const emptyDraft: Draft = {
  quote: undefined,
  poll: undefined,
  text: '',
  further: [],
  warning: null,
  isUnlisted: false,
  isForFollowers: undefined,
  pictures: [],
  whoMayAnswer: 'EVERYBODY',
  without: [],
};
const picturesMax = 4;
const retryMs = 3_000;

const drafts = stored<Readonly<Record<string, Draft>>>('drafts', {});
const letters = stored<readonly Letter[]>('outbox', []);

/** The viewer's letters that are not posted yet. */
export const outbox = computed(() => letters.value.filter(({ author }) => author === viewer.value?.handle));

/** `about`: the id of the post that is answered, the `commandId` of a letter that was refused, or "new". */
export function draftOf(about: string): Draft {
  return drafts.value[keyOf(about)] ?? newDraft(about);
}

/** A reply starts with its parent's content warning, and is unlisted if its parent is. See `isForFollowers` for followers-only parents. */
function newDraft(about: string): Draft {
  const parent = postOf(about).value;
  if (!parent) return emptyDraft;
  const warning = parent.contentWarning;
  return { ...emptyDraft, warning, inheritedWarning: warning, isUnlisted: parent.visibility === 'UNLISTED' };
}

export function keepDraft(about: string, draft: Partial<Draft>): void {
  const { [keyOf(about)]: before = untracked(() => newDraft(about)), ...others } = drafts.peek();
  const next = { ...before, ...draft };
  // Who begins the text anew has not asked anybody back in.
  const hasAudience = next.isForFollowers || next.isUnlisted || next.without?.length || (next.whoMayAnswer ?? 'EVERYBODY') !== 'EVERYBODY';
  drafts.value =
    isEmpty(next) && !hasAudience && !next.quote && !next.poll && draft.text !== undefined ? others : { ...others, [keyOf(about)]: next };
}

/** Adds pictures to a draft, and begins to send them. Says why if some were left out. */
export function attach(about: string, files: readonly File[], picturesElsewhere = 0): string | undefined {
  const { pictures = [] } = draftOf(about);
  const fitting = files.filter((file) => file.size <= pictureBytesMax || isScalable(file));
  const added = fitting.slice(0, picturesMax - picturesElsewhere - pictures.length).map((file) => {
    const key = newCommandId();
    keepFile(key, file);
    void upload(key);
    return { key, description: '' };
  });
  keepDraft(about, { pictures: [...pictures, ...added] });
  if (added.length < fitting.length) return t('A post takes up to {max} pictures. The others were left out.', { max: picturesMax });
  return fitting.length < files.length ? tooLarge : undefined;
}

export function isEmpty({ text, further = [], warning, inheritedWarning, pictures = [] }: Draft): boolean {
  return [text, ...further].join('').trim() === '' && (!warning || warning === inheritedWarning) && pictures.length === 0;
}

function draftsOf(handle: string): Draft[] {
  return Object.entries(drafts.value).flatMap(([key, draft]) => (key.startsWith(`${handle} `) ? draft : []));
}

function keyOf(about: string): string {
  return `${viewer.peek()?.handle} ${about}`;
}

export function post(about: string, input: Letter['input']): void {
  const further = (draftOf(about).further ?? []).flatMap((text) => (text.trim() ? { commandId: newCommandId(), text: text.trim() } : []));
  const letter = { commandId: newCommandId(), author: viewer.peek()!.handle, input, further, pictures: draftOf(about).pictures ?? [] };
  letters.value = [...letters.peek(), letter];
  throwAway(about);
  void deliverWithPictures(letter);
}

/** A letter that was refused has a draft of its own to write on: that of another post stays as it is. */
export function rewrite({ commandId, input, further = [], pictures = [] }: Letter): void {
  const { text, contentWarning = null, visibility, whoMayAnswer, without } = input;
  if (isEmpty(draftOf(commandId)))
    keepDraft(commandId, {
      quote: input.quote,
      poll: input.poll,
      further: further.map((next) => next.text),
      text,
      pictures,
      whoMayAnswer,
      without,
      warning: contentWarning,
      isUnlisted: visibility === 'UNLISTED',
      isForFollowers: visibility === 'FOLLOWERS',
    });
}

/** The draft, and the letter that it came from. */
export function throwAway(about: string): void {
  keepDraft(about, emptyDraft);
  drop(about);
}

function drop(commandId: string): void {
  letters.value = letters.peek().filter((letter) => letter.commandId !== commandId);
}

/** Has this person written something here that is not posted? Others may read it in this browser. */
export function hasWritten(handle: string): boolean {
  return letters.value.some(({ author }) => author === handle) || !draftsOf(handle).every(isEmpty);
}

export function throwAllAway(handle: string): void {
  letters.value = letters.peek().filter(({ author }) => author !== handle);
  drafts.value = Object.fromEntries(Object.entries(drafts.peek()).filter(([key]) => !key.startsWith(`${handle} `)));
}

/** What `createPost` takes. Undefined as long as the server does not have all of the pictures. */
export function inputOf({ input, commandId, pictures = [] }: Letter): object | undefined {
  const media = pictures.flatMap(({ key, description }) => {
    const sent = uploadOf(key);
    return sent.state === 'done' ? { id: sent.id, description: description.trim() || undefined } : [];
  });
  return media.length < pictures.length ? undefined : { ...input, commandId, ...(media.length > 0 && { media }) };
}

/** It is not sent, and its author decides what becomes of it. */
export function holdBack({ commandId }: Letter, refusal: string): void {
  letters.value = letters.peek().map((other) => (other.commandId === commandId ? { ...other, refusal } : other));
}

function refuse(letter: Letter, why: string): void {
  holdBack(letter, why);
  say(t('Not posted. What you wrote is kept.'), { text: t('Show'), href: to('/') });
}

const unsent = () => outbox.peek().filter(({ refusal }) => refusal === undefined);

async function deliverWithPictures(letter: Letter): Promise<void> {
  const keys = keysOf(letter);
  await Promise.all(keys.map(upload));
  const refused = keys.map(uploadOf).find((sent) => sent.state === 'refused');
  if (refused) refuse(letter, refused.why);
  else await deliver();
}

let isDelivering = false;
/** Letters whose pictures were sent a second time. */
const renewed = new Set<string>();

/** Sends what waits, in order, until all is posted or refused. A letter that waits for its pictures holds up no other. */
async function deliver(): Promise<void> {
  if (isDelivering) return;
  isDelivering = true;
  for (let letter; (letter = unsent().find(inputOf));) {
    try {
      const { post: posted } = await send<{ post: Post | null }>(mutations.createPost, { input: inputOf(letter) });
      advance(letter, posted);
      if (!posted) continue;
      keepPost(posted);
      if (posted.inReplyTo) takeAnswer(posted);
      if (!letter.further?.length) say(t('Posted.'), { text: t('View'), href: to(pathOfPost(posted)) });
    } catch (error) {
      if (token.peek() === null) break;
      const { code, isPassing, message, retryAfterMs = retryMs } = error as ApiError;
      if (isPassing) await new Promise((resolve) => setTimeout(resolve, retryAfterMs));
      else if (code === 'media-not-found' && !renewed.has(letter.commandId)) {
        // The server keeps an upload for a day, and a draft may be older.
        renewed.add(letter.commandId);
        keysOf(letter).forEach(uploadAgain);
        void deliverWithPictures(letter);
      } else refuse(letter, message);
    }
  }
  isDelivering = false;
}

/** The next post of a thread takes the place of the one that is posted. That is one write: a reload finds either. */
function advance({ commandId, author, input, further: [next, ...further] = [] }: Letter, posted: Post | null): void {
  if (!next) return drop(commandId);
  const { visibility, contentWarning, language } = input;
  const shared = { visibility, ...(contentWarning && { contentWarning }), ...(language && { language }) };
  const following: Letter = {
    commandId: next.commandId,
    author,
    input: { ...shared, text: next.text, ...(posted && { inReplyTo: posted.id }) },
    further,
    ...(!posted && { refusal: t('What you answered is gone. This becomes a post of its own.') }),
  };
  letters.value = letters.peek().map((letter) => (letter.commandId === commandId ? following : letter));
}

function keysOf({ pictures = [] }: Letter | Draft): string[] {
  return pictures.map(({ key }) => key);
}

// After a reload, a log-in, or a break of the connection.
effect(() => {
  const handle = viewer.value?.handle;
  if (handle === undefined || connection.value !== 'live') return;
  untracked(() => {
    for (const letter of unsent()) void deliverWithPictures(letter);
    for (const key of draftsOf(handle).flatMap(keysOf)) void upload(key);
  });
});

// A picture stays in this browser as long as a draft or a letter has it. One text of all keys does not change while somebody types.
const attached = computed(() => [...Object.values(drafts.value), ...letters.value].flatMap(keysOf).join());
attached.subscribe(() => keepOnlyUploads((key) => attached.peek().includes(key)));
