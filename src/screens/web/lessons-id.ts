/** The id of the HTML element whose content is the lesson files, as a JSON object keyed by lesson name. */
export const lessonsId = 'lessons';

/** The name of the `meta` element that holds the page's public URL, which is used to build shareable links. */
export const baseUrlName = 'base-url';

/** The name of the `meta` element that holds the URL of the lab's page of "break a Raft rule" challenges. */
export const challengesUrlName = 'challenges-url';

/** The name of the `meta` element that holds the URL of the page's manual. Only the documentation site sets it. */
export const manualUrlName = 'manual-url';
