/** The style sheet of a recorded run's HTML report. Colour only tells Raft terms apart, and marks faults in red. */

export const reportStyle = `
:root {
  color-scheme: light dark;
  --panel: #ffffff; --ink: #1d1d1f; --quiet: #5f6368; --rule: #d5d8dc;
}
@media screen and (prefers-color-scheme: dark) {
  :root { --panel: #17191c; --ink: #e8eaed; --quiet: #a3a8ae; --rule: #3c4043; }
}
@media print {
  :root { color-scheme: light; --light: initial; --dark: ; }
  .figure-rows { zoom: 0.62; }
  * { print-color-adjust: exact; -webkit-print-color-adjust: exact; }
  main { max-width: none; }
  tr, figure, dl > div { break-inside: avoid; }
}
body { margin: 0; background: var(--panel); color: var(--ink); font: 15px/1.5 system-ui, sans-serif; }
main { max-width: 1080px; margin: 0 auto; padding: 24px 16px 48px; }
.play-report { position: absolute; top: 24px; right: 24px; padding: 8px 18px; border: 0; border-radius: 8px; background: var(--ink); color: var(--panel); font: inherit; font-weight: 600; cursor: pointer; }
.trouble { position: fixed; inset: 8px 8px auto; z-index: 1; width: fit-content; margin-inline: auto; padding: 8px 16px; border-radius: 8px; background: var(--alert); color: var(--panel); }
@media print { .play-report { display: none; } }
h1 { font-size: 1.5rem; margin: 0 0 4px; }
h2 { font-size: 1.1rem; margin: 32px 0 8px; }
p { margin: 4px 0; }
.quiet { color: var(--quiet); }
.alert { color: var(--alert); font-weight: 600; }
dl { display: grid; grid-template-columns: repeat(auto-fill, minmax(290px, 1fr)); gap: 12px; margin: 16px 0; }
dl > div { border: 1px solid var(--rule); border-radius: 6px; padding: 8px 12px; }
dt { color: var(--quiet); font-size: .85rem; }
dd { margin: 0; font-size: 1.15rem; font-variant-numeric: tabular-nums; overflow-wrap: anywhere; }
dd small { color: var(--quiet); font-size: .8rem; }
table { border-collapse: collapse; width: 100%; font-variant-numeric: tabular-nums; }
th, td { text-align: left; vertical-align: top; padding: 3px 12px 3px 0; border-bottom: 1px solid var(--rule); overflow-wrap: anywhere; }
th { color: var(--quiet); font-weight: 600; white-space: nowrap; }
td:first-child { white-space: nowrap; }
`;
