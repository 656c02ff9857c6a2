import { directionOf, type Language } from '../../../i18n/text.ts';
import { html, type Html } from '../../../platform/html.ts';
import { defaultAccent, paletteOf } from '../about/accent.ts';

export type Block = { readonly text: string } | { readonly quote: string } | { readonly url: string; readonly label: string };

interface Page {
  readonly language: Language;
  readonly name: string;
  /** The same for every recipient, so loading it does not show who has opened the email. */
  readonly logoUrl: string | null;
  readonly accentColor: string | null;
  readonly heading: string;
  readonly blocks: readonly Block[];
}

/** Styles are inline, because many mail programs drop stylesheets. The background is set, because the accent is readable only on a light one. */
export function renderHtml({ language, name, logoUrl, accentColor, heading, blocks }: Page): string {
  const { accent, soft } = paletteOf(accentColor ?? defaultAccent).light;

  function renderBlock(block: Block): Html {
    if ('url' in block) return html`<p><a href="${block.url}" style="color: ${accent}; font-weight: bold">${block.label}</a></p>`;
    if ('quote' in block)
      return html`<blockquote dir="auto" style="margin: 0; padding: 8px 12px; background: ${soft}">${block.quote}</blockquote>`;
    return html`<p>${block.text.split('\n').map((line, index) => [index > 0 && html`<br />`, line])}</p>`;
  }

  const frame = `max-width: 560px; margin: auto; padding: 24px; border-top: 6px solid ${accent}; background: #fff; color: #17252b`;
  return html`<div lang="${language}" dir="${directionOf(language)}" style="${frame}; font: 16px/1.5 sans-serif">
    ${logoUrl && html`<img src="${logoUrl}" alt="" height="56" style="max-width: 100%; object-fit: contain" />`}
    <p style="margin: 0; color: ${accent}; font-weight: bold"><bdi>${name}</bdi></p>
    <h1 style="font-size: 22px; line-height: 1.25">${heading}</h1>
    ${blocks.map(renderBlock)}
  </div>`.markup;
}
