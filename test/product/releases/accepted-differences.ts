export type Release = '7d4de23' | 'eeee35a' | 'e392ceda' | 'bcf2ca57';
export const acceptedDifferences: readonly { files: Partial<Record<Release,string>>; before: string; after: string }[] = [];
