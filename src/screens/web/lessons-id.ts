/** The element in which a document holds the files of lessons, as JSON by their names. */
export const lessonsId = 'lessons';

/** The name of the `meta` element that holds the address at which a document is published. */
export const baseUrlName = 'base-url';

/** The name of the `meta` element that holds the address of the challenges. */
export const challengesUrlName = 'challenges-url';
