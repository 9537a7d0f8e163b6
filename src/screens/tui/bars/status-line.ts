/** The status line near the bottom of the screen: the open prompt, an error, or the action under way. */

import { unreachable } from '../../../core/base/index.ts';
import { type ClusterView, isOutdated, namesNode, typedVerb } from '../../../core/control/index.ts';
import { pluralize, wrap } from '../../picture/index.ts';
import { completionsOf, isForNode } from '../input/decide-command.ts';
import { digitOf, groupsOf } from '../input/decide-prompt.ts';
import type { EditedLine } from '../input/line-editor.ts';
import { needsDiskRepair } from '../panels/node-summary.ts';
import {
  type ChoicePrompt,
  keysWritten,
  type Prompt,
  type Scene,
  type StatusNote,
  selectedNode,
  type UiState,
} from '../scene.ts';
import type { Line, Span } from '../terminal/paint.ts';
import { alert, oneLine, quiet, strong } from '../text/format.ts';
import { endCursor, typedLine } from './typed-line.ts';

const linesMax = 3;

/** Returns the open prompt below any failure, or else the latest note, or else why a node has crashed, or nothing. */
export function statusLines(scene: Scene, columns: number): Line[] {
  const { prompt, note } = scene.ui;
  if (prompt) {
    const failure = note?.isFailure ? [[alert(oneLine(note.text))]] : [];
    return [...failure, promptLine(scene, prompt, columns)];
  }
  return noteLines(note ?? errorNote(scene), columns);
}

function noteLines(note: StatusNote | null, columns: number): Line[] {
  if (!note) return [];
  return wrap(oneLine(note.text), columns, linesMax).map((text) => [
    note.isFailure ? alert(text) : { text },
  ]);
}

function errorNote({ view, ui }: Scene): StatusNote | null {
  const failed = view.nodes.filter(
    (node) => isOutdated(node) && node.error !== null && !needsDiskRepair(view, node),
  );
  const node = failed.find(({ id }) => id === ui.selected) ?? failed[0];
  if (!node) return null;
  return {
    text: `${node.id} ${node.state === 'dead' ? 'crashed' : 'is unreachable'}: ${node.error}`,
    isFailure: true,
  };
}

function promptLine({ view, ui }: Scene, prompt: Prompt, columns: number): Line {
  switch (prompt.type) {
    case 'remove': {
      const text = `remove ${prompt.node} from the cluster? its data is kept (y/N) `;
      return [strong(text), endCursor];
    }
    case 'quit': {
      const keys = pluralize(keysWritten(ui, view), 'key');
      const text = `stop the cluster? its data is temporary: ${keys} will be lost (y/N) `;
      return [strong(text), endCursor];
    }
    case 'cut':
      return choiceLine(`cut or heal link ${prompt.node} to:`, prompt);
    case 'cutOneWay':
      return choiceLine(`lose what ${prompt.node} sends to:`, prompt);
    case 'link':
      return choiceLine(`lose or delay messages between ${prompt.node} and:`, prompt);
    case 'linkFault':
      return choiceLine(`the link ${prompt.node} to ${prompt.peer}:`, prompt);
    case 'disk':
      return choiceLine(`set the disk of ${prompt.node} to:`, prompt);
    case 'command':
      return commandLine(view, ui, prompt, columns);
    case 'partition':
      return partitionLine(view, prompt, columns);
    case 'filter':
      return typedLine('filter events: ', prompt, columns);
    case 'prefix':
      return typedLine('keys with prefix: ', prompt, columns);
    default:
      return unreachable(prompt);
  }
}

function commandLine(view: ClusterView, ui: UiState, line: EditedLine, columns: number): Line {
  const { text } = line;
  // The label stands for the start of the text, such as `>`, unless the cursor is in that start.
  const labelled = (label: string, rest: string) => {
    const cursor = line.cursor - (text.length - rest.length);
    return cursor < 0
      ? typedLine(':', line, columns)
      : typedLine(label, { text: rest, cursor }, columns);
  };
  if (namesNode(text)) return labelled(':', text.replace(/^:/, ''));
  if (isForNode(text))
    return labelled(`${selectedNode(view, ui)?.id ?? ''}> `, text.replace(/^>/, ''));
  const typed = labelled('leto-cluster ', typedVerb(text) ?? text);
  const completions = line.cursor === text.length ? completionsOf(text, view) : [];
  return completions.length === 0 ? typed : [...typed, quiet(` ${completions.join(' ')}`)];
}

/** Renders the partition prompt with a preview of the groups. Nodes that are not named form one extra group. */
function partitionLine({ nodes }: ClusterView, line: EditedLine, columns: number): Line {
  const groups = groupsOf(line.text);
  const named = groups.flat();
  const others = nodes.flatMap(({ id }) => (named.includes(id) ? [] : id));
  const all = [...groups, others].filter((group) => group.length > 0);
  const hint =
    groups.length === 0 ? 'for example 12 345' : all.map((it) => it.join(',')).join(' | ');
  return [...typedLine('groups: ', line, columns), quiet(`  ${hint}`)];
}

/** Renders a menu. The selected option is in brackets, so that it can be recognized without colour. */
function choiceLine(question: string, prompt: ChoicePrompt): Line {
  const options = prompt.options.map((option, at): Span => {
    const key = digitOf(prompt, option, at);
    const label = option.endsWith(key) ? option : `${key} ${option}`;
    return at === prompt.at ? strong(` [${label}]`) : quiet(`  ${label} `);
  });
  return [strong(question), ...options];
}
