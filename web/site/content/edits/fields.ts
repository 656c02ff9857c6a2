import type { Media, Poll, Post } from '../../model/types.ts';

export type Picture = Pick<Media, 'previewUrl' | 'description'> & { readonly id: string };

export interface EditablePoll extends Pick<Poll, 'ended' | 'endsAt'> {
  readonly options: readonly { readonly text: string }[];
  /** A new duration, if the author chose one. */
  readonly seconds?: number | undefined;
}

export interface Editable extends Pick<Post, 'id' | 'text' | 'contentWarning' | 'language'> {
  readonly media: readonly Picture[];
  readonly poll: EditablePoll | null;
}

/** The parts of a post that can be saved independently, in the form that `editPost` takes. */
export function fieldsOf({ text, contentWarning, language, media, poll }: Editable) {
  return {
    text: text.trim(),
    contentWarning: contentWarning?.trim() || null,
    language,
    media: media.map(({ id, description }) => ({ id, description: description || null })),
    options: poll?.options.map((option) => option.text),
    seconds: poll?.seconds,
  };
}

type Fields = ReturnType<typeof fieldsOf>;

export function changedFields(before: Editable, after: Editable): Partial<Fields> {
  const former: Record<string, unknown> = fieldsOf(before);
  return Object.fromEntries(
    Object.entries(fieldsOf(after)).filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(former[name])),
  );
}
