/** The API reference pages, which typedoc generates from the library's comments. */

import { mkdtempDisposableSync, readFileSync } from 'node:fs';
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
import { projectFolder } from './documents.ts';
import type { SitePage } from './site-page.ts';

/** The entry points that package.json exports, as file names in src/programs/library. */
const entries = ['index', 'raft', 'replica', 'world', 'lab'];

/**
 * Omits the sections on return types and inheritance, because the signature's code block is enough.
 */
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

/**
 * Returns true if a type has methods. The reference lists such types before the plain data types that their methods
 * return.
 */
function hasMethods(reflection: Reflection): boolean {
  return (
    reflection instanceof ContainerReflection &&
    reflection.getChildrenByKind(ReflectionKind.Method).length > 0
  );
}

/** A function or method, with the documentation from its own comment and its class's comment. */
interface ApiMember {
  /** The qualified name, such as `leto-cluster.Cluster.kill`. */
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

/** The library's compiled type declarations and their comments, as read by typedoc. */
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
    using folder = mkdtempDisposableSync(join(tmpdir(), 'leto-api-'));
    await this.#app.outputs.writeOutput({ name: 'markdown', path: folder.path }, this.#project);
    return (this.#project.children ?? []).map(({ name }: DeclarationReflection) => {
      const text = readFileSync(join(folder.path, `${name}.md`), 'utf8');
      return { path: `reference/api/${name}`, title: `API: ${name}`, text: tidy(text, name) };
    });
  }
}

/** Matches headings that only name a kind of member, such as "Methods". */
const kinds =
  /^#+ (Get Signature|Call Signature|Constructors?|Example|Accessors|Methods|Properties)\n+/gm;

/** Matches the union type `ErrorCode`, which typedoc expands into all of its members. */
const allCodes = / \\\| `"LETO_ASSERTION"`.*?`"LETO_UNEXPECTED"`/g;
const allCodesInCode = /\s+\| "LETO_ASSERTION"[\s\S]*?"LETO_UNEXPECTED"/g;

/** Removes redundant headings, and links error codes to their explanations. */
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
