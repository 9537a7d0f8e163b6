/** Code shared by the terminal UI, the web page and the HTML report: labels, layouts and background writes. */

export { BackgroundWriter } from './background-writer.js';
export { diskChoices } from './disk-choices.js';
export { commandsIn, EntryCommands } from './entry-commands.js';
export { delayText, type Episode, type EpisodeLine, episodesOf } from './episodes.js';
export { isFaultOrLoss } from './event-marks.js';
export { type EventRun, eventRuns, placeOfRun, runWords } from './event-runs.js';
export { cut, cutStart, widthOf, wrap, wrapIndented } from './fit-text.js';
export { HistoryReader } from './history-reader.js';
export { type Interval, IntervalBuilder } from './intervals.js';
export { leaderChangesIn } from './leader-history.js';
export { type LeaderHistory, type LeaderTimeline, TimelineSampler } from './leader-timeline.js';
export { checkLinkLength, damagedLinkError, fieldsOfLink, linkLimits } from './link-fields.js';
export type { IndexRange } from './log-columns.js';
export { dropsOf, reportedTerm, termDigitsOf } from './log-facts.js';
export {
  isFold,
  isInRange,
  type LogCell,
  type LogGrid,
  type LogMark,
  type LogRow,
  logGrid,
} from './log-grid.js';
export {
  type CommandOf,
  isBackgroundWrite,
  isMemberChange,
  logLabels,
  shortForm,
  slideCommand,
} from './log-labels.js';
export { fieldRows, type MessageKind, messageTitle, messageWords } from './message-words.js';
export { type NodePhase, phaseGlyphs, phaseName, phaseOf, phaseText } from './node-phase.js';
export { distinctTermColours, onTermFill, palettes, termColour, termFills } from './palette.js';
export { partitionOf } from './partition.js';
export { pluralize } from './pluralize.js';
export {
  isFailure,
  type LineReply,
  lastReplyText,
  lineReplyOf,
  replyLines,
} from './reply-lines.js';
export { type RoleHistory, roleHistoryOf } from './role-history.js';
export { roleTimeline } from './role-timeline.js';
export {
  asReplayed,
  backgroundWriteName,
  isBackgroundCommand,
  withBackgroundWritesNamed,
  withRequestsAfter,
} from './shown-view.js';
export type { Comparison, Vote } from './slide/comparisons.js';
export {
  type Direction,
  type Layer,
  layers,
  momentOf,
  showsLayer,
  stepStartOf,
  type Target,
} from './slide/direction.js';
export type { LeaseLine, LeaseRow } from './slide/leases.js';
export type { Majority } from './slide/majorities.js';
export { isRoutine, lessonKindOf, messageKinds, messagesInFlight } from './slide/message-kinds.js';
export type { ShownConfiguration } from './slide/node-details.js';
export { type AppliedState, noPast, pastAfter } from './slide/past.js';
export {
  type Emphasis,
  numberedCommand,
  type Slide,
  type SlideCell,
  type SlideRow,
  slideOf,
} from './slide/slide.js';
export { type LoopFrame, StepLoop } from './slide/step-loop.js';
export { spaceTimeFigure } from './space-time.js';
export { isSameStanding, type Standing, Standings } from './standing.js';
export { type Suggestion, suggestionFor } from './suggestion.js';
export type { Drawing, Figure, SvgPart } from './svg-part.js';
export { termStyle } from './term-style.js';
export { exactTimeOfDay, timeOfDay } from './time-of-day.js';
export { leaderTimerName } from './timer-words.js';
export { noWrites, tallyText, type WriteTally } from './write-tally.js';
export { writeVerdictOf } from './write-verdict.js';
