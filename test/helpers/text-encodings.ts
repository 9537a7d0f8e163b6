/** The encodings and line endings in which editors and shells may save a text. */

/**
 * Takes a text with `\n` line endings and returns its bytes in each form, keyed by the form's name.
 */
export function textEncodings(text: string): ReadonlyMap<string, Buffer> {
  const crlf = text.replaceAll('\n', '\r\n');
  const utf16 = (content: string) => Buffer.from(content, 'utf16le');
  return new Map([
    ['UTF-8', Buffer.from(text)],
    ['UTF-8 with a mark', Buffer.from(`\ufeff${crlf}`)],
    ['UTF-16 LE with a mark', utf16(`\ufeff${crlf}`)],
    ['UTF-16 BE with a mark', utf16(`\ufeff${text}`).swap16()],
    ['CRLF', Buffer.from(crlf)],
    ['CR', Buffer.from(text.replaceAll('\n', '\r'))],
    ['blank lines at the end', Buffer.from(`${crlf}\r\n \r\n\r\n`)],
    ['no final newline', Buffer.from(text.trimEnd())],
  ]);
}
