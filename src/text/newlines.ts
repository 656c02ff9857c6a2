/** HTML forms and `FormData` send every line break as CRLF, whatever the user typed. */
export function normalizeNewlines(text: string): string {
  return text.replaceAll('\r\n', '\n');
}
