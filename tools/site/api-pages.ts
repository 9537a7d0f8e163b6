/** The pages of the public library, which typedoc makes from its comments. */

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  Application,
  type Comment,
  ContainerReflection,
  type DeclarationReflection,
  type ProjectReflection,
  type Reflection,
  ReflectionKind,
  type SignatureReflection,
  TSConfigReader,
} from 'typedoc';
import { MarkdownTheme, MarkdownThemeContext } from 'typedoc-plugin-markdown';
import { projectFolder } from './documents.js';
import type { SitePage } from './site-page.js';

/** What package.json exports, by the names of the files in src/programs/library. */
const entries = ['index', 'raft', 'replica', 'world', 'lab'];

/** The signature in code says it all: what is returned, and from which class a method comes. */
class ShortContext extends MarkdownThemeContext {
  constructor(...parts: ConstructorParameters<typeof MarkdownThemeContext>) {
    super(...parts);
    const nothing = () => '';
    const left = { signatureReturns: nothing, inheritance: nothing, hierarchy: nothing };
    Object.assign(this.partials, left);
  }
}

class ShortTheme extends MarkdownTheme {
  override getRenderContext(page: ConstructorParameters<typeof MarkdownThemeContext>[1]) {
    return new ShortContext(this, page, this.application.options);
  }
}

const layout = {
  theme: 'short',
  router: 'module',
  readme: 'none',
  disableSources: true,
  sanitizeComments: true,
  hidePageHeader: true,
  hideBreadcrumbs: true,
  hideGroupHeadings: true,
  useCodeBlocks: true,
  expandParameters: true,
  parametersFormat: 'none',
  classPropertiesFormat: 'table',
  interfacePropertiesFormat: 'table',
  typeDeclarationFormat: 'table',
  propertyMembersFormat: 'table',
  tableColumnSettings: {
    hideDefaults: true,
    hideModifiers: true,
    hideInherited: true,
    hideOverrides: true,
  },
};

const callable = [ReflectionKind.Function, ReflectionKind.Method];

/** What can be done comes before what it gives. */
function hasMethods(reflection: Reflection): boolean {
  return (
    reflection instanceof ContainerReflection &&
    reflection.getChildrenByKind(ReflectionKind.Method).length > 0
  );
}

/** A function or method, with what its comment says, or that of its class. */
interface ApiMember {
  /** As in `leto-cluster.Cluster.kill`. */
  readonly name: string;
  readonly summary: string;
  readonly isAsync: boolean;
  readonly throws: readonly string[];
  readonly examples: readonly string[];
}

function memberOf(signature: SignatureReflection): ApiMember {
  const owner = signature.parent.parent;
  const tagsOf = (comment: Comment | undefined, name: string) =>
    (comment?.blockTags ?? [])
      .filter(({ tag }) => tag === name)
      .map(({ content }) => content.map(({ text }) => text).join(''));
  const shared = tagsOf(owner?.comment, '@example').filter((code) =>
    code.includes(`.${signature.name}(`),
  );
  return {
    name: signature.parent.getFullName(),
    summary: signature.comment?.summary.map(({ text }) => text).join('') ?? '',
    isAsync: String(signature.type).startsWith('Promise<'),
    throws: [...tagsOf(signature.comment, '@throws'), ...tagsOf(owner?.comment, '@throws')],
    examples: [...tagsOf(signature.comment, '@example'), ...shared],
  };
}

/** What the compiler has written of the library, read by typedoc: types with their comments. */
export class Api {
  readonly #app: Application;
  readonly #project: ProjectReflection;

  private constructor(app: Application, project: ProjectReflection) {
    this.#app = app;
    this.#project = project;
  }

  static async read(): Promise<Api> {
    const app = await Application.bootstrapWithPlugins(
      {
        entryPoints: entries.map((name) =>
          join(projectFolder, `dist/src/programs/library/${name}.d.ts`),
        ),
        tsconfig: join(projectFolder, 'tools/site/tsconfig.api.json'),
        plugin: [
          'typedoc-plugin-markdown',
          ({ renderer }: Application) => renderer.defineTheme('short', ShortTheme),
        ],
        logLevel: 'Error',
        skipErrorChecking: true,
        excludeExternals: true,
        excludePrivate: true,
        excludeProtected: true,
        sort: ['source-order'],
        groupOrder: ['Functions', 'Classes', 'Interfaces', '*'],
        ...layout,
      },
      [new TSConfigReader()],
    );
    const project = await app.convert();
    if (!project) throw new Error('typedoc cannot read the library; run npm run tool -- site');
    // The editor shows what replaces a deprecated name. A newcomer need not read about it.
    for (const each of project.getReflectionsByKind(ReflectionKind.All)) {
      if (each.isDeprecated()) project.removeReflection(each);
    }
    for (const parameter of project.getReflectionsByKind(ReflectionKind.Parameter)) {
      if (parameter.name === '__namedParameters') parameter.name = 'options';
    }
    for (const { children } of project.children?.flatMap(({ groups }) => groups ?? []) ?? []) {
      children.sort((a, b) => Number(hasMethods(b)) - Number(hasMethods(a)));
    }
    return new Api(app, project);
  }

  /** All functions and methods that a user can call. */
  members(): readonly ApiMember[] {
    const signatures = this.#project.getReflectionsByKind(ReflectionKind.CallSignature);
    return signatures
      .filter(({ parent }) => parent?.kindOf(callable))
      .map((signature) => memberOf(signature as SignatureReflection));
  }

  async pages(): Promise<readonly SitePage[]> {
    const folder = mkdtempSync(join(tmpdir(), 'leto-api-'));
    try {
      await this.#app.outputs.writeOutput({ name: 'markdown', path: folder }, this.#project);
      return (this.#project.children ?? []).map(({ name }: DeclarationReflection) => {
        const text = readFileSync(join(folder, `${name}.md`), 'utf8');
        return { path: `reference/api/${name}`, title: `API: ${name}`, text: tidy(text, name) };
      });
    } finally {
      rmSync(folder, { recursive: true });
    }
  }
}

/** Headings that only name a kind. */
const kinds =
  /^#+ (Get Signature|Call Signature|Constructors?|Example|Accessors|Methods|Properties)\n+/gm;

/** The type `ErrorCode`, which typedoc writes out. */
const allCodes = / \\\| `"LETO_ASSERTION"`.*?`"LETO_UNEXPECTED"`/g;
const allCodesInCode = /\s+\| "LETO_ASSERTION"[\s\S]*?"LETO_UNEXPECTED"/g;

/** Leaves out headings that say what one sees, and lets codes of errors lead to their explanation. */
function tidy(text: string, name: string): string {
  const errors = name.includes('/') ? '../../errors.md' : '../errors.md';
  return text
    .replace(/^\*\*\*\n+/gm, '')
    .replace(kinds, '')
    .replace(/^#+ Throws\n+(.+(?:\n.+)*)/gm, (_, words: string) => {
      const linked = words.replace(/LETO_\w+/g, (code) => `[\`${code}\`](${errors})`);
      return `**Throws** ${linked}`;
    })
    .replace(allCodes, ' `ErrorCode`')
    .replace(allCodesInCode, ' ErrorCode')
    .replace(/^####(?= )/gm, '###');
}
