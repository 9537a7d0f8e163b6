/**
 * Parses the Markdown subset allowed in lesson text: paragraphs, lists, emphasis and code. Everything else, including
 * HTML and links, is treated as plain text.
 */

interface ProseSpan {
  readonly text: string;
  readonly style: 'plain' | 'emphasis' | 'strong' | 'code';
}

export interface ProseBlock {
  /** The list marker, such as `-` or `1.`. Null for a paragraph. */
  readonly marker: string | null;
  /** The block's text as one line, still containing its inline Markdown. */
  readonly text: string;
}

const itemStart = /^(-|\d{1,3}\.) +/;

export function proseBlocks(text: string): ProseBlock[] {
  return text
    .split(/\n(?:\s*\n|(?=(?:-|\d{1,3}\.) ))/)
    .map((block) => block.trim().replaceAll('\n', ' '))
    .filter((block) => block !== '')
    .map((block) => ({
      marker: itemStart.exec(block)?.[1] ?? null,
      text: block.replace(itemStart, ''),
    }));
}

/** Matches code and emphasis. A delimiter inside a word or between spaces is literal: `a_b_c`, `2 * 3 * 4`. */
const markedSpan =
  /(`[^`]+`|(?<![\w*])(?:\*\*[^\s*](?:[^*]*[^\s*])?\*\*|\*[^\s*](?:[^*]*[^\s*])?\*|_[^\s_](?:[^_]*[^\s_])?_)(?![\w*]))/;

export function proseSpans(line: string): ProseSpan[] {
  return line
    .split(markedSpan)
    .flatMap((text, at): ProseSpan[] => (at % 2 === 0 ? [{ text, style: 'plain' }] : marked(text)))
    .filter(({ text }) => text !== '');
}

function marked(text: string): ProseSpan[] {
  if (text.startsWith('`')) return [{ text: text.slice(1, -1), style: 'code' }];
  const [style, width] = text.startsWith('**')
    ? (['strong', 2] as const)
    : (['emphasis', 1] as const);
  return proseSpans(text.slice(width, -width)).map((span) =>
    span.style === 'plain' ? { ...span, style } : span,
  );
}
