/** The text of a lesson on the page, with its lists, emphasis and code. */

import type { ReactNode } from 'react';
import { type ProseBlock, proseBlocks, proseSpans } from '../../../lesson/index.ts';

const spanTags = { emphasis: 'em', strong: 'strong', code: 'code' } as const;

export function ProseLine({ text }: { text: string }): ReactNode {
  return proseSpans(text).map(({ text, style }, at) => {
    if (style === 'plain') return text;
    const Tag = spanTags[style];
    return <Tag key={String(at)}>{text}</Tag>;
  });
}

export function ProseView({ text, isAnswer }: { text: string; isAnswer?: boolean }): ReactNode {
  return (
    <div className={isAnswer ? 'prose answer' : 'prose'}>
      {groupsOf(proseBlocks(text)).map(groupView)}
    </div>
  );
}

function tagOf({ marker }: ProseBlock): 'p' | 'ul' | 'ol' {
  if (marker === null) return 'p';
  return marker === '-' ? 'ul' : 'ol';
}

type Group = [ProseBlock, ...ProseBlock[]];

/** Groups consecutive items of the same list. Each paragraph is a separate group. */
function groupsOf(blocks: readonly ProseBlock[]): Group[] {
  const groups: Group[] = [];
  for (const block of blocks) {
    const last = groups.at(-1);
    if (block.marker !== null && last && tagOf(last[0]) === tagOf(block)) last.push(block);
    else groups.push([block]);
  }
  return groups;
}

function groupView(group: Group, key: number): ReactNode {
  const Tag = tagOf(group[0]);
  if (Tag === 'p')
    return (
      <p key={key}>
        <ProseLine text={group[0].text} />
      </p>
    );
  return (
    <Tag key={key}>
      {group.map(({ marker, text }, at) => (
        <li key={String(at)} value={Tag === 'ol' ? Number(marker) : undefined}>
          <ProseLine text={text} />
        </li>
      ))}
    </Tag>
  );
}
