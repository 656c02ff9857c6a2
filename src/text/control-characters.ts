// Text of users may hold what moves the cursor, changes colors or turns the direction of the text beside it. None of that reaches a terminal.

const breaks = /[\p{Cc}\p{Zl}\p{Zp}]+/gu;
const directions = /[\u061C\u200E\u200F\u202A-\u202E\u2066-\u2069]/gu;
/** What `JSON.stringify` leaves as it is. */
const notInJson = /[\u007F-\u009F\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069]/gu;

export function onOneLine(text: string): string {
  return text.replaceAll(breaks, ' ').replaceAll(directions, '');
}

/** The same for several lines, such as an error that quotes a file. */
export function lineByLine(text: string): string {
  return text.split('\n').map(onOneLine).join('\n');
}

/** One JSON document for programs, which is safe to look at as well. `indent`: 0 for one line. */
export function jsonDocument(value: unknown, indent = 2): string {
  return JSON.stringify(value, null, indent).replaceAll(
    notInJson,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
