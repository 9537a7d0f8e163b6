/** Parses JSON from files, which may be damaged or of another kind. */

/** Returns the fields of a JSON object, and none if the text is not valid JSON. */
export function jsonFields(text: string): Record<string, unknown> {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}
