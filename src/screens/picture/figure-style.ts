/**
 * CSS for the figures that the web page and the HTML report share. Each of those defines `--ink`, `--quiet` and
 * `--panel`. Shapes without a Raft term, such as legend samples, are grey.
 */
export const figureStyle = `
.figure { --term: var(--quiet); --edge: var(--quiet); --fill: #a3a8ae; margin: 6px 0 0; }
.figure-rows { display: flex; align-items: start; overflow: auto; scrollbar-width: thin; }
.figure svg { flex: none; font-size: 11px; }
.figure-rows > :first-child { position: sticky; left: 0; background: var(--panel); }
.figure figcaption { display: flex; flex-wrap: wrap; gap: 0 12px; padding-top: 4px; color: var(--quiet); font-size: 0.85em; }
.figure figcaption span { display: flex; align-items: center; gap: 4px; }
.drawing text { fill: var(--quiet); }
.drawing .centred { text-anchor: middle; }
.drawing .at-end { text-anchor: end; }
.drawing .row-name { fill: var(--ink); font-weight: 600; font-size: 12px; }
.drawing .event-name, .drawing .message-name, .drawing .in-bar, .drawing .sign {
  fill: var(--ink); stroke: var(--panel); stroke-width: 3; stroke-linejoin: round; paint-order: stroke;
}
.drawing .message-name { fill: var(--term); font-style: italic; }
.drawing .term-name { fill: var(--term); font-weight: 600; }
.drawing path { fill: none; stroke: var(--edge); stroke-width: 1.25; }
.drawing .tick { stroke: var(--quiet); stroke-width: 1; opacity: 0.2; }
.drawing .term-start, .drawing .everywhere { stroke-dasharray: 2 3; }
.drawing .commits { stroke: var(--ink); stroke-width: 1.5; }

.drawing .lifeline { stroke-width: 1.5; }
.drawing .lifeline.as-leader { stroke-width: 6; }
.drawing .lifeline.as-candidate { stroke-width: 6; stroke-dasharray: 3 2; }
.drawing .lifeline.as-preCandidate { stroke-width: 6; stroke-dasharray: 1 4; }
.drawing .lifeline.as-paused { stroke: var(--alert); stroke-dasharray: 6 4; }
.drawing .lifeline.as-dead { stroke: var(--alert); stroke-dasharray: 1 5; }
.drawing .refusal { stroke-dasharray: 4 3; }
.drawing .stored { stroke-width: 3; opacity: 0.35; }
.drawing .event { fill: var(--panel); stroke: var(--edge); stroke-width: 2; }
.drawing .event.becameLeader, .drawing .event.entryCommitted { fill: var(--fill); }

.drawing .bar { fill: color-mix(in srgb, var(--fill) 16%, var(--panel)); stroke: var(--edge); stroke-width: 0.6; }
.drawing .bar.as-leader { fill: var(--fill); }
.drawing .bar.as-learner, .drawing .bar.as-starting { fill: var(--panel); stroke-width: 1; }
.drawing .bar.as-starting { stroke-dasharray: 1 2; }
.drawing .bar.as-dead, .drawing .bar.as-paused, .drawing .faulty { fill: var(--panel); stroke: var(--alert); stroke-width: 1; stroke-dasharray: 4 2; }
.drawing .hatching { stroke-width: 16; stroke-dasharray: 2 2; }
.drawing .hatching.as-preCandidate { stroke-dasharray: 1 4; }
.drawing .hatching.as-paused { stroke: var(--alert); stroke-dasharray: 1 4; }
.drawing .hatching, .drawing .in-bar { pointer-events: none; }
.drawing .in-bar.as-follower { stroke: none; }
.drawing .in-bar.as-leader { fill: var(--on-fill); stroke: none; font-weight: 600; }
.drawing .in-bar.as-dead, .drawing text.is-fault, .drawing circle.is-fault { fill: var(--alert); }
.drawing path.is-fault, .drawing circle.is-fault { stroke: var(--alert); }
`;
