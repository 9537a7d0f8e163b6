/** How long the blob URL is kept alive for the browser to start the download. */
const downloadMsMax = 60_000;

/** Saves the report of the lesson `name` as a Markdown file. */
export function downloadReport({
  name,
  report,
}: {
  readonly name: string;
  readonly report: string;
}): void {
  const href = URL.createObjectURL(new Blob([report], { type: 'text/markdown' }));
  Object.assign(document.createElement('a'), { href, download: `${name}.md` }).click();
  setTimeout(() => URL.revokeObjectURL(href), downloadMsMax);
}
