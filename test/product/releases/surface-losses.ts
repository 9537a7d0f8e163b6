/**
 * Finds breaking changes: things that a release's declarations have and the current ones lack.
 * Types are compared structurally, so unexported types may be renamed. Additions do not count,
 * unless a caller must now supply them.
 */

import ts from 'typescript';
import {
  exportsOf,
  isObject,
  isTypeOnly,
  programOf,
  targetOf,
  variantsOf,
} from './surface-source.ts';

interface Loss {
  /** The path from a type to the lost member, as in `.status().term`. */
  readonly path: string;
  readonly what: string;
  /** Identifies the breaking change itself, so that it is reported once even if several paths lead to it. */
  readonly cause: string;
  /** For a new required property, the type that has it. */
  readonly demandedOf?: ts.Type;
}

/** Returns lines such as `Cluster.ask is gone`. Both texts are modules of declarations. */
export function lossesOf(released: string, today: string): string[] {
  const texts = { 'released.d.ts': released, 'today.d.ts': today };
  const program = programOf(Object.keys(texts), texts);
  const checker = program.getTypeChecker();
  const comparison = new Comparison(program);
  const present = new Map(exportsOf(program, 'today.d.ts').map((each) => [each.name, each]));
  const exported = exportsOf(program, 'released.d.ts');
  const compare = (symbols: readonly ts.Symbol[], typeOf: (symbol: ts.Symbol) => ts.Type) =>
    symbols.flatMap((symbol) => {
      const { name } = symbol;
      const now = present.get(name);
      if (!now) return [{ path: name, what: 'is gone', cause: name } as Loss];
      const [before, after] = [targetOf(checker, symbol), targetOf(checker, now)];
      return below(name, comparison.losses(typeOf(before), typeOf(after), false));
    });
  const values = exported.filter((symbol) => !isTypeOnly(symbol));
  const ofValues = compare(values, (symbol) => checker.getTypeOfSymbol(symbol));
  // A type that users get from the package and pass back to it may gain required properties, because users never
  // construct it themselves.
  const handedOut = new Set(comparison.outputs);
  const ofTypes = compare(exported, (symbol) => checker.getDeclaredTypeOfSymbol(symbol));
  return shortest([...ofTypes, ...ofValues])
    .filter(({ demandedOf }) => !demandedOf || !handedOut.has(demandedOf))
    .map(({ path, what }) => `${path} ${what}`)
    .sort();
}

function below(step: string, losses: readonly Loss[]): Loss[] {
  return losses.map((loss) => ({ ...loss, path: step + loss.path }));
}

/** Reports each breaking change once, under the shortest of the paths that lead to it. */
function shortest(losses: readonly Loss[]): Loss[] {
  const longestFirst = losses.toSorted((a, b) => b.path.length - a.path.length);
  return [...new Map(longestFirst.map((loss) => [loss.cause, loss])).values()];
}

function fewest(candidates: readonly Loss[][]): Loss[] | undefined {
  return candidates.toSorted((a, b) => a.length - b.length)[0];
}

/** `void`, `any` and `never` promise callers nothing, so replacing one of them is never a breaking change. */
const typesWithoutGuarantees = ts.TypeFlags.Void | ts.TypeFlags.Any | ts.TypeFlags.Never;

/**
 * Compares released types with current ones. In the methods, `before` is the released type, and `isInput` is true for
 * values that the user passes to the package.
 */
class Comparison {
  /** The released types that the comparison has seen the package return to the user. */
  readonly outputs = new Set<ts.Type>();
  readonly #program: ts.Program;
  readonly #checker: ts.TypeChecker;
  readonly #ids = new Map<object, number>();
  readonly #known = new Map<string, Loss[]>();

  constructor(program: ts.Program) {
    this.#program = program;
    this.#checker = program.getTypeChecker();
  }

  losses(before: ts.Type, now: ts.Type, isInput: boolean): Loss[] {
    if (before === now) return [];
    const key = [this.#idOf(before), this.#idOf(now), isInput].join();
    const known = this.#known.get(key);
    if (known) return known;
    // Store an empty result first, so that a recursive type terminates.
    this.#known.set(key, []);
    const others = this.#variantsOf(now);
    const losses = shortest(
      this.#variantsOf(before).flatMap((variant) => this.#ofVariant(variant, others, isInput)),
    );
    this.#known.set(key, losses);
    return losses;
  }

  #idOf(thing: object): number {
    if (!this.#ids.has(thing)) this.#ids.set(thing, this.#ids.size);
    return this.#ids.get(thing) ?? 0;
  }

  #lossOf(owner: object, path: string, what: string): Loss {
    return { path, what, cause: [this.#idOf(owner), path, what].join() };
  }

  /** Returns the members of a union, with each type parameter replaced by its constraint. */
  #variantsOf(type: ts.Type): ts.Type[] {
    return variantsOf(type).flatMap((variant) => {
      if (!(variant.flags & ts.TypeFlags.Instantiable)) return [variant];
      const constraint = this.#checker.getBaseConstraintOfType(variant);
      return constraint ? variantsOf(constraint) : [this.#checker.getAnyType()];
    });
  }

  /** Compares one member of a released union with the most similar current member. */
  #ofVariant(before: ts.Type, now: readonly ts.Type[], isInput: boolean): Loss[] {
    const checker = this.#checker;
    if (before.flags & typesWithoutGuarantees || now.some(({ flags }) => flags & ts.TypeFlags.Any))
      return [];
    if (!isObject(before) && now.some((other) => checker.isTypeAssignableTo(before, other)))
      return [];
    const tag = this.#tagOf(before);
    const hasTag = (other: ts.Type) =>
      !tag?.isStringLiteral() || checker.isTypeAssignableTo(tag, this.#tagOf(other) ?? other);
    const nearest = fewest(
      now
        .filter((other) => isObject(before) && isObject(other) && hasTag(other))
        .map((other) => this.#ofObject(before, other, isInput)),
    );
    if (nearest) return nearest;
    const name = tag ? `of type ${checker.typeToString(tag)}` : checker.typeToString(before);
    return [this.#lossOf(before, '', `is no longer ${name}`)];
  }

  /** Returns the type of the property `type`, which is the discriminant of a union. */
  #tagOf(type: ts.Type): ts.Type | undefined {
    const property = type.getProperty('type');
    return property && this.#checker.getTypeOfSymbol(property);
  }

  #ofObject(before: ts.Type, now: ts.Type, isInput: boolean): Loss[] {
    if (!isInput) this.outputs.add(before);
    // Users never construct a class instance by hand, so a class is compared only where the package returns it, not
    // where it is an argument.
    else if (before.isClass()) return [];
    const [held, heldNow] = [this.#heldBy(before), this.#heldBy(now)];
    if (held) {
      if (!heldNow || held.length > heldNow.length)
        return [this.#lossOf(before, '', `is no longer ${this.#checker.typeToString(before)}`)];
      return held.flatMap((type, at) => this.losses(type, heldNow[at] ?? type, isInput));
    }
    const ofCalls = [ts.SignatureKind.Call, ts.SignatureKind.Construct].flatMap((kind) =>
      this.#signaturesOf(before, kind).flatMap((signature) => {
        const others = this.#signaturesOf(now, kind);
        const nearest = fewest(others.map((other) => this.#ofSignature(signature, other, isInput)));
        return nearest ?? [this.#lossOf(signature, '()', 'is gone')];
      }),
    );
    return [...ofCalls, ...this.#ofProperties(before, now, isInput)];
  }

  /** Returns the type arguments of a built-in type, such as an array or a promise; otherwise null. */
  #heldBy(type: ts.Type): readonly ts.Type[] | null {
    const file = type.symbol?.declarations?.[0]?.getSourceFile();
    const isNamed = type.symbol?.flags & ts.SymbolFlags.Interface;
    const isBuiltIn = isNamed && file && this.#program.isSourceFileDefaultLibrary(file);
    if (!isBuiltIn && !this.#checker.isTupleType(type)) return null;
    return 'target' in type ? this.#checker.getTypeArguments(type as ts.TypeReference) : [];
  }

  #signaturesOf(type: ts.Type, kind: ts.SignatureKind): ts.Signature[] {
    const all = this.#checker.getSignaturesOfType(type, kind);
    return all.filter(({ declaration }) => isPublic(declaration));
  }

  #ofSymbol(before: ts.Symbol, now: ts.Symbol | undefined, step: string, isInput: boolean): Loss[] {
    if (!now) return [this.#lossOf(before.valueDeclaration ?? before, step, 'is gone')];
    const checker = this.#checker;
    const losses = this.losses(
      checker.getTypeOfSymbol(before),
      checker.getTypeOfSymbol(now),
      isInput,
    );
    // Attribute the breaking change to this property, so that the same change of type in two properties is reported
    // twice.
    const own = (loss: Loss) => this.#lossOf(before.valueDeclaration ?? before, '', loss.what);
    return below(
      step,
      losses.map((loss) => (loss.path === '' ? own(loss) : loss)),
    );
  }

  #ofProperties(before: ts.Type, now: ts.Type, isInput: boolean): Loss[] {
    const [had, has] = [propertiesOf(before), propertiesOf(now)];
    const lost = [...had].flatMap(([name, each]) =>
      this.#ofSymbol(each, has.get(name), `.${name}`, isInput),
    );
    const demanded = [...has]
      .filter(
        ([name, { flags }]) => isInput && !had.has(name) && !(flags & ts.SymbolFlags.Optional),
      )
      .map(([name]) => ({
        ...this.#lossOf(before, `.${name}`, 'is now required'),
        demandedOf: before,
      }));
    return [...lost, ...demanded];
  }

  #ofSignature(before: ts.Signature, now: ts.Signature, isInput: boolean): Loss[] {
    const lost = before.parameters.flatMap((each, at) =>
      this.#ofSymbol(each, now.parameters[at], `(${each.name})`, !isInput),
    );
    const demanded = now.parameters
      .slice(before.parameters.length)
      .filter((parameter) => !isInput && isRequired(parameter))
      .map(({ name }) => this.#lossOf(before, `(${name})`, 'is now required'));
    const ofResult = this.losses(before.getReturnType(), now.getReturnType(), isInput);
    return [...lost, ...demanded, ...below('()', ofResult)];
  }
}

/** Returns the public properties by name. The compiler's name of a symbol key ends in a number that varies. */
function propertiesOf(type: ts.Type): Map<string, ts.Symbol> {
  const shown = type
    .getProperties()
    .filter(
      ({ name, valueDeclaration }) => !/^(#|prototype$)/.test(name) && isPublic(valueDeclaration),
    );
  return new Map(shown.map((symbol) => [symbol.name.replace(/^__@(\w+)@\d+$/, '[$1]'), symbol]));
}

function isPublic(declaration: ts.Declaration | undefined): boolean {
  const flags = declaration ? ts.getCombinedModifierFlags(declaration) : 0;
  return (flags & ts.ModifierFlags.NonPublicAccessibilityModifier) === 0;
}

function isRequired({ valueDeclaration: node }: ts.Symbol): boolean {
  return node !== undefined && ts.isParameter(node) && !node.questionToken && !node.dotDotDotToken;
}
