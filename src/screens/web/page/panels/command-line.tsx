/** An input that sends Redis commands to one node, and also accepts cluster commands such as `kill leader`. */

import { type FormEvent, type KeyboardEvent, type ReactNode, useRef, useState } from 'react';
import {
  actionOf,
  completeWith,
  namesNode,
  shownClientLine,
  typedVerb,
  verbCompletions,
} from '../../../../core/control/index.ts';
import { scrolledByKeys } from '../input/scrolled-by-keys.ts';
import { useKeys } from '../input/use-keys.ts';
import type { ShownCluster } from '../sources/shown-cluster.ts';

interface Exchange {
  readonly number: number;
  /** The command as displayed, prefixed with its node. */
  readonly command: string;
  /** The node's reply as lines of text, or null until it arrives. */
  readonly lines: readonly string[] | null;
  readonly isFailure: boolean;
}

const exchangesShownMax = 3;

interface CommandLineProps {
  readonly node: string;
  readonly cluster: ShownCluster;
  /** Runs a cluster command such as `kill leader`. */
  readonly actOn: (line: string) => void;
  readonly onSend: () => void;
}

export function CommandLine({ node, cluster, actOn, onSend }: CommandLineProps): ReactNode {
  const [line, setLine] = useState('');
  const [exchanges, setExchanges] = useState<readonly Exchange[]>([]);
  const settle = (number: number, change: Pick<Exchange, 'lines' | 'isFailure'>) => {
    setExchanges((all) => all.map((one) => (one.number === number ? { ...one, ...change } : one)));
  };
  const field = useRef<HTMLInputElement>(null);
  // True if a keyboard shortcut focused the input. It then loses focus after one command, as in the terminal UI.
  const isForOneLine = useRef(false);
  useKeys((key) => {
    const action = actionOf(key, 'cluster', 'page');
    if (action !== 'command' && action !== 'nodeCommand') return false;
    field.current?.focus();
    isForOneLine.current = true;
    return true;
  });
  const onKey = (event: KeyboardEvent<HTMLInputElement>) => {
    const { key, currentTarget } = event;
    if (key === 'Escape' || (key === 'Enter' && line === '')) currentTarget.blur();
    if (key === 'Tab') setLine(afterTab(event, line, cluster));
  };
  const send = (event: FormEvent) => {
    event.preventDefault();
    const command = line.replace(/^\s*:/, '').trim();
    if (command === '') return;
    onSend();
    if (isForOneLine.current) field.current?.blur();
    const verb = typedVerb(command);
    if (verb !== null) {
      setLine('');
      actOn(verb);
      return;
    }
    const number = (exchanges.at(-1)?.number ?? 0) + 1;
    const shown = `${namesNode(command) ? '' : `${node}> `}${shownClientLine(command)}`;
    const asked = { number, command: shown, lines: null, isFailure: false };
    setExchanges([...exchanges, asked].slice(-exchangesShownMax));
    setLine('');
    cluster.send(node, command).then(
      (reply) => settle(number, reply),
      (error: Error) => settle(number, { lines: [error.message], isFailure: true }),
    );
  };
  return (
    <form className="command-line" onSubmit={send}>
      <div className="exchanges" role="log" aria-label="Replies" {...scrolledByKeys}>
        <div>
          {exchanges.map((one) => (
            <p key={one.number}>
              <b>{one.command}</b>
              <ReplyText exchange={one} />
            </p>
          ))}
        </div>
      </div>
      <label>
        <span>{namesNode(line) || typedVerb(line) !== null ? ':' : `${node}>`}</span>
        <input
          ref={field}
          value={line}
          placeholder="set greeting hello"
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
          aria-label={`Redis command for ${node}`}
          onChange={({ currentTarget }) => setLine(currentTarget.value)}
          onKeyDown={onKey}
          onBlur={() => {
            isForOneLine.current = false;
          }}
        />
      </label>
    </form>
  );
}

/** Tab completes a cluster command. If there is nothing to complete, it moves the focus as usual. */
function afterTab(event: KeyboardEvent, line: string, cluster: ShownCluster): string {
  const { view } = cluster.state();
  const completed =
    view && !event.shiftKey ? completeWith(line, verbCompletions(line, view)) : line;
  if (completed !== line) event.preventDefault();
  return completed;
}

/** Renders a reply. UNCERTAIN (the write may have happened) is classed as neither success nor failure. */
function ReplyText({ exchange: { lines, isFailure } }: { exchange: Exchange }): ReactNode {
  if (!lines) return <span className="pending">waiting for an answer …</span>;
  const isUncertain = lines.some((text) => text.startsWith('(error) UNCERTAIN'));
  const kind = isUncertain ? 'uncertain' : isFailure ? 'failure' : 'success';
  return <span className={kind}>{lines.join('\n')}</span>;
}
