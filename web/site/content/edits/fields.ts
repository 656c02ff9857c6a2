import type { PostToEditQuery } from './operations.generated.ts';

type SavedPost = NonNullable<PostToEditQuery['post']>;
export type PostImage = SavedPost['media'][number];

export interface EditablePoll extends NonNullable<SavedPost['poll']> {
  /** A new duration, if the author chose one. */
  readonly seconds?: number | undefined;
}

export interface Editable extends SavedPost {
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
