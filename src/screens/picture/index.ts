/** Code shared by the terminal UI, the web page and the HTML report: labels, layouts and background writes. */

export { BackgroundWriter } from './background-writer.ts';
export { CommandSession } from './command-line/command-session.ts';
export type { Exchange } from './command-line/transcript.ts';
export { diskChoices } from './disk-choices.ts';
export { commandsIn, EntryCommands } from './entry-commands.ts';
export { delayText, type Episode, type EpisodeLine, episodesOf } from './episodes.ts';
export { isFaultOrLoss } from './event-marks.ts';
export { type EventRun, eventRuns, placeOfRun, runWords } from './event-runs.ts';
export { cut, cutStart, wrap, wrapIndented } from './fit-text.ts';
export { HistoryReader } from './history-reader.ts';
export { type Interval, IntervalBuilder } from './intervals.ts';
export { leaderChangesIn, leaderChangesOf } from './leader-history.ts';
export { type LeaderHistory, type LeaderTimeline, TimelineSampler } from './leader-timeline.ts';
export { checkLinkLength, damagedLinkError, fieldsOfLink, linkLimits } from './link-fields.ts';
export type { IndexRange } from './log-columns.ts';
export { dropsOf, reportedTerm, termDigitsOf } from './log-facts.ts';
export {
  isFold,
  isInRange,
  type LogCell,
  type LogGrid,
  type LogMark,
  type LogRow,
  logGrid,
} from './log-grid.ts';
export {
  type CommandOf,
  isBackgroundWrite,
  isMemberChange,
  logLabels,
  shortForm,
  slideCommand,
} from './log-labels.ts';
export { fieldRows, type MessageKind, messageTitle, messageWords } from './message-words.ts';
export { type NodePhase, phaseGlyphs, phaseName, phaseOf, phaseText } from './node-phase.ts';
export { distinctTermColours, onTermFill, palettes, termColour, termFills } from './palette.ts';
export { partitionOf } from './partition.ts';
export { pluralize } from './pluralize.ts';
export {
  isFailure,
  type LineReply,
  lastReplyText,
  lineReplyOf,
  replyLines,
} from './reply-lines.ts';
export { type RoleHistory, roleHistoryOf } from './role-history.ts';
export { roleTimeline } from './role-timeline.ts';
export {
  asReplayed,
  backgroundWriteName,
  isBackgroundCommand,
  withBackgroundWritesNamed,
  withRequestsAfter,
} from './shown-view.ts';
export type { Comparison, Vote } from './slide/comparisons.ts';
export {
  type Direction,
  type Layer,
  layers,
  momentOf,
  showsLayer,
  stepStartOf,
  type Target,
} from './slide/direction.ts';
export type { LeaseLine, LeaseRow } from './slide/leases.ts';
export type { Majority } from './slide/majorities.ts';
export { isRoutine, lessonKindOf, messageKinds, messagesInFlight } from './slide/message-kinds.ts';
export type { ShownConfiguration } from './slide/node-details.ts';
export { type AppliedState, noPast, pastAfter } from './slide/past.ts';
export {
  type Emphasis,
  numberedCommand,
  type Slide,
  type SlideCell,
  type SlideRow,
  slideOf,
} from './slide/slide.ts';
export { type LoopFrame, StepLoop } from './slide/step-loop.ts';
export { spaceTimeFigure } from './space-time.ts';
export { isSameStanding, type Standing, Standings } from './standing.ts';
export { type Suggestion, suggestionFor } from './suggestion.ts';
export type { Drawing, Figure, SvgPart } from './svg-part.ts';
export { termStyle } from './term-style.ts';
export { graphemesOf, widthOf } from './text-width.ts';
export { exactTimeOfDay, timeOfDay } from './time-of-day.ts';
export { leaderTimerName } from './timer-words.ts';
export { noWrites, tallyText, type WriteTally } from './write-tally.ts';
export { writeVerdictOf } from './write-verdict.ts';
