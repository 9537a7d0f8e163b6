/** The id of the element that embeds the lesson files, as a JSON object keyed by lesson name. */
export const lessonsId = 'lessons';

/** The name of the `meta` element that holds the address at which a document is published. */
export const baseUrlName = 'base-url';

/** The name of the `meta` element that holds the URL of the lab's page of "break a Raft rule" challenges. */
export const challengesUrlName = 'challenges-url';
