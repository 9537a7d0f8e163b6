/** An input that sends Redis commands to one node, and also accepts cluster commands such as `kill leader`. */

import {
  type ClipboardEvent,
  type FormEvent,
  type KeyboardEvent,
  type ReactNode,
  useRef,
  useState,
} from 'react';
import { thrownMessage } from '../../../../core/base/index.ts';
import {
  actionOf,
  type Connect,
  completeWith,
  namesNode,
  readClientLine,
  shownClientLine,
  typedVerb,
  verbCompletions,
} from '../../../../core/control/index.ts';
import { type CommandSession, type Exchange, pluralize } from '../../../picture/index.ts';
import { scrolledByKeys } from '../input/scrolled-by-keys.ts';
import { useCommandSession } from '../input/use-command-session.ts';
import { useKeys } from '../input/use-keys.ts';
import type { ShownCluster } from '../sources/shown-cluster.ts';

/** Stands for the line breaks of pasted text, which an input cannot hold. As in a shell, nothing runs before Enter. */
const lineBreak = ' ⏎ ';

const historySteps: Partial<Record<string, 1 | -1>> = { ArrowUp: 1, ArrowDown: -1 };

interface CommandLineProps {
  readonly node: string;
  readonly cluster: ShownCluster;
  readonly connect: Connect;
  /** Runs a cluster command such as `kill leader`. */
  readonly actOn: (line: string) => void;
  readonly onSend: () => void;
}

export function CommandLine(props: CommandLineProps): ReactNode {
  const { node, cluster, connect, onSend } = props;
  const [line, setLine] = useState('');
  const { session, history, save, exchanges } = useCommandSession(cluster, connect);
  const field = useRef<HTMLInputElement>(null);
  const log = useRef<HTMLDivElement>(null);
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
    const { key, currentTarget: input } = event;
    if (event.nativeEvent.isComposing) return;
    if (key === 'Escape' || (key === 'Enter' && line === '')) input.blur();
    if (key === 'Tab') setLine(afterTab(event, line, cluster));
    if (isInterrupt(event)) session.cancel();
    const step = historySteps[key];
    if (!step) return;
    event.preventDefault();
    setLine(history.recall(step, line));
  };
  const send = (event: FormEvent) => {
    event.preventDefault();
    const lines = commandsIn(line.split(lineBreak));
    if (lines.length === 0) return;
    onSend();
    history.add(lines.every((one) => shownClientLine(one) === one) ? line : null);
    save();
    setLine('');
    if (log.current) log.current.scrollTop = 0;
    void runInTurn(lines, session, props);
    // The next line of a transaction must not be taken for shortcuts.
    if (isForOneLine.current && session.held.transactions.length === 0) field.current?.blur();
  };
  return (
    <form className="command-line" onSubmit={send}>
      <div ref={log} className="exchanges" role="log" aria-label="Replies" {...scrolledByKeys}>
        <div>
          {exchanges.map((one) => (
            <p key={one.number}>
              {one.command !== '' && <b>{one.command}</b>}
              <ReplyText exchange={one} />
            </p>
          ))}
        </div>
      </div>
      <label>
        <span>
          {namesNode(line) || typedVerb(line) !== null ? ':' : `${session.promptOf(node)}>`}
        </span>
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
          onPaste={(event) => setLine(afterPaste(event))}
          onBlur={() => {
            isForOneLine.current = false;
          }}
        />
        {session.isCancellable && (
          <button type="button" title="Stop waiting (Ctrl-C)" onClick={() => session.cancel()}>
            Cancel
          </button>
        )}
      </label>
    </form>
  );
}

/** With a selection, Ctrl-C copies. */
function isInterrupt({ key, ctrlKey, currentTarget: input }: KeyboardEvent<HTMLInputElement>) {
  return key === 'c' && ctrlKey && input.selectionStart === input.selectionEnd;
}

function commandsIn(lines: readonly string[]): string[] {
  return lines.map((one) => one.replace(/^\s*:/, '').trim()).filter((one) => one !== '');
}

/** Runs each line once the one before it is answered, and stops at one that never will be. */
async function runInTurn(
  lines: readonly string[],
  session: CommandSession,
  { node, cluster, actOn }: CommandLineProps,
): Promise<void> {
  const run = async (line: string) => {
    const { view } = cluster.state();
    try {
      return view !== null && (await session.run(readClientLine(line, node, view)));
    } catch (error) {
      const command = `${namesNode(line) ? '' : `${node}> `}${shownClientLine(line)}`;
      session.transcript.add({ command, reply: [thrownMessage(error)], isFailure: true });
      return false;
    }
  };
  for (const [at, line] of lines.entries()) {
    const verb = typedVerb(line);
    if (verb !== null) actOn(verb);
    else if (!(await run(line)) && at + 1 < lines.length) {
      const reply = [`not sent: ${pluralize(lines.length - at - 1, 'more line')}`];
      session.transcript.add({ reply, isFailure: true });
      return;
    }
  }
}

/** Inserts text of several lines at the cursor, and returns the input's text. Other text is left to the browser. */
function afterPaste(event: ClipboardEvent<HTMLInputElement>): string {
  const { currentTarget: input } = event;
  const lines = event.clipboardData.getData('text').split(/[\r\n]+/);
  if (lines.length === 1) return input.value;
  event.preventDefault();
  const text = lines.filter((one) => one.trim() !== '').join(lineBreak);
  input.setRangeText(text, input.selectionStart ?? 0, input.selectionEnd ?? 0, 'end');
  return input.value;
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
function ReplyText({ exchange }: { exchange: Exchange }): ReactNode {
  const { reply, isFailure, isWaiting } = exchange;
  const isUncertain = reply.some((text) => text.startsWith('(error) UNCERTAIN'));
  const kind = isUncertain ? 'uncertain' : isFailure ? 'failure' : 'success';
  return (
    <>
      {reply.length > 0 && <span className={kind}>{reply.join('\n')}</span>}
      {isWaiting && <span className="pending">waiting for an answer …</span>}
    </>
  );
}
