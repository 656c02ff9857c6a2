/** A value that can be interpolated into a template. Text is escaped, and `Html` is not. Null, undefined and false render nothing. */
export type Content = string | number | Html | readonly Content[] | null | undefined | false;

/** Trusted markup, which only the `html` tag can create. */
class Html {
  readonly markup: string;

  constructor(markup: string) {
    this.markup = markup;
  }
}
export type { Html };

/** A template tag that escapes interpolated values. Attribute values must be quoted in the template. */
export function html(markup: TemplateStringsArray, ...contents: readonly Content[]): Html {
  return new Html(String.raw({ raw: markup }, ...contents.map(toMarkup)));
}

const escapes: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', "'": '&#39;' };

function toMarkup(content: Content): string {
  if (content === null || content === undefined || content === false) return '';
  if (content instanceof Html) return content.markup;
  if (typeof content === 'object') return content.map(toMarkup).join('');
  return String(content).replaceAll(/[&<>"']/g, (character) => escapes[character]!);
}
