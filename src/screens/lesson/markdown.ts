/**
 * Writes Markdown from blocks of text. All escaping happens here, so no text can become HTML, a link, an image or
 * another block.
 */

import { unreachable, withVisibleControls } from '../../core/base/index.ts';

/** Text within a Markdown block. A plain string is fully escaped; `prose` keeps its code spans and emphasis. */
export type Inline = string | { readonly prose: string };

export type MarkdownBlock =
  | { readonly type: 'title' | 'heading' | 'paragraph' | 'item'; readonly parts: readonly Inline[] }
  | { readonly type: 'numbered'; readonly number: number; readonly parts: readonly Inline[] }
  | { readonly type: 'code'; readonly text: string };

const blockMarks = { title: '# ', heading: '## ', paragraph: '', item: '- ' } as const;
const codeIndent = '    ';

export function toMarkdown(blocks: readonly MarkdownBlock[]): string {
  const texts = blocks.map((block, at) => {
    // Separate blocks with a blank line, except for consecutive code lines or list items. Without the blank line,
    // Markdown would treat indented code as part of the paragraph above it.
    const isJoined =
      ['code', 'item', 'numbered'].includes(block.type) && blocks[at - 1]?.type === block.type;
    return `${at === 0 || isJoined ? '' : '\n'}${blockText(block)}\n`;
  });
  return texts.join('');
}

function blockText(block: MarkdownBlock): string {
  switch (block.type) {
    case 'code':
      return withVisibleControls(block.text, '\n\t').replace(/^/gm, codeIndent);
    case 'title':
    case 'heading':
    case 'paragraph':
    case 'item':
      return blockMarks[block.type] + lineText(block.parts);
    case 'numbered':
      return `${block.number}. ${lineText(block.parts)}`;
    default:
      return unreachable(block);
  }
}

function lineText(parts: readonly Inline[]): string {
  return withoutBlockMark(parts.map(inlineText).join('').trim());
}

/** Escapes leading characters that would start a block quote, a list or a horizontal rule. */
function withoutBlockMark(line: string): string {
  return line
    .replace(/^(?:[>+-]|\*(?=\s)|[*_](?=[*_\s]*$))/, '\\$&')
    .replace(/^(\d+)([.)])(?!\S)/, '$1\\$2');
}

/** Matches a code span in single backticks. Other forms get escaped, as renderers disagree on where they end. */
const codeSpan = /((?<![`\\])`[^`]+`(?!`))/;

function inlineText(part: Inline): string {
  if (typeof part === 'string') {
    // An underscore inside a word is not emphasis.
    return escaped(withVisibleControls(part, '\t')).replace(
      /\*|(?<![a-z\d])_|_(?![a-z\d])/gi,
      '\\$&',
    );
  }
  const pieces = withVisibleControls(part.prose, '\t').split(codeSpan);
  return pieces.map((piece, at) => (at % 2 === 1 ? piece : escaped(piece))).join('');
}

/** Markdown syntax to escape, including common extensions: tables, strikethrough, math, attributes, autolinks. */
const syntax = /[\\`[\]|~${]|(?<!\S)#|:(?=\/\/)|(?<=www)\.|(?<=\S)@/gi;

/** Escapes Markdown syntax. `<` and `&` become entities, because some renderers ignore a backslash before them. */
function escaped(text: string): string {
  return text
    .replace(syntax, '\\$&')
    .replace(/&(?=[#\w])/g, '&amp;')
    .replaceAll('<', '&lt;');
}
