// Sanitizes user text for terminals and email. It may contain control characters that move the cursor, change colors or reverse the text direction.

const controls = /[\p{Cc}\p{Zl}\p{Zp}]+/gu;
const bidiControls = /[\u061C\u200E\u200F\u202A-\u202E\u2066-\u2069]/gu;
/** The control characters that `JSON.stringify` does not escape. */
const unescapedInJson = /[\u007F-\u009F\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069]/gu;

export function sanitizeLine(text: string): string {
  return text.replaceAll(controls, ' ').replaceAll(bidiControls, '');
}

/** Like `sanitizeLine`, but preserves line breaks, for example in an error that quotes a file. */
export function sanitizeLines(text: string): string {
  return text.split('\n').map(sanitizeLine).join('\n');
}

/** Serializes JSON that is also safe to print to a terminal. Pass an `indent` of 0 for a single line. */
export function jsonDocument(value: unknown, indent = 2): string {
  return escapeJsonControls(JSON.stringify(value, null, indent));
}

/** Like `jsonDocument`, for a value that is already serialized. */
export function escapeJsonControls(json: string): string {
  return json.replaceAll(unescapedInJson, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
