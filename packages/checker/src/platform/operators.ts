/**
 * The operators and built-in functions of a search: interval arithmetic for unknown values, and JavaScript's own for
 * all others.
 */
import type { ValueHooks } from "../standalone/value-hooks.ts";
import { createCheckingHook, type RandomIds } from "./random-ids.ts";
import { type Facts, factsOf, samples, type UnknownValues, unknownText } from "./unknown-values.ts";

type Operator = (left: number, right: number) => unknown;
type Interval = Omit<Facts, "type">;

const operators: Readonly<Record<string, Operator>> = {
  "+": (left, right) => left + right,
  "-": (left, right) => left - right,
  "*": (left, right) => left * right,
  "/": (left, right) => left / right,
  "%": (left, right) => left % right,
  "**": (left, right) => left ** right,
  "|": (left, right) => left | right,
  "<": (left, right) => left < right,
  "<=": (left, right) => left <= right,
  ">": (left, right) => left > right,
  ">=": (left, right) => left >= right,
  "===": (left, right) => left === right,
  "!==": (left, right) => left !== right,
  // biome-ignore lint/suspicious/noDoubleEquals: this is the operator's implementation
  "==": (left, right) => left == right,
  // biome-ignore lint/suspicious/noDoubleEquals: as above
  "!=": (left, right) => left != right,
};

const equalityOperators = new Set(["==", "===", "!=", "!=="]);
const orderOperators = new Set(["<", "<=", ">", ">="]);
/** The operators whose result is an integer if both operands are. */
const integerOperators = new Set(["+", "-", "*", "%"]);

export class Operators {
  private readonly values: UnknownValues;

  constructor(values: UnknownValues) {
    this.values = values;
  }

  binary(operator: string, left: unknown, right: unknown): unknown {
    const apply = operators[operator]!;
    if (!factsOf(left) && !factsOf(right)) return apply(left as number, right as number);

    if (equalityOperators.has(operator)) {
      const isLoose = operator === "==" || operator === "!=";
      const areEqual = this.areEqual(left, right, isLoose);
      return operator.startsWith("!") ? !areEqual : areEqual;
    }

    const isConcatenation = operator === "+" && (isText(left) || isText(right));
    if (isConcatenation) return this.values.revive(`${this.values.toText(left)}${this.values.toText(right)}`);

    // Of the bitwise operations, only `x | 0` is monotonic.
    if (operator === "|" && right !== 0) return this.values.giveUp();
    return this.applyToIntervals(operator, apply, this.boundsOf(left), this.boundsOf(right));
  }

  private applyToIntervals(operator: string, apply: Operator, left: Interval, right: Interval): unknown {
    const mayExceed32Bits = operator === "|" && magnitudeOf(left) >= 2 ** 31;
    const mayDivideByZero = (operator === "/" || operator === "%") && right.min <= 0 && right.max >= 0;
    const mayHaveNonPositiveBase = operator === "**" && left.min <= 0;
    if (mayExceed32Bits || mayDivideByZero || mayHaveNonPositiveBase) return this.values.giveUp();

    const areIntegers = Boolean(left.isInteger && right.isInteger);
    const isInteger = operator === "|" || (areIntegers && integerOperators.has(operator));
    if (operator === "%") {
      const modulus = magnitudeOf(right);
      return this.span([left.min < 0 ? -modulus : 0, modulus], isInteger);
    }

    // The other operators are monotonic in each operand, so their extremes are at the corners.
    const corners = [left.min, left.max].flatMap((end) => [apply(end, right.min), apply(end, right.max)]);
    if (!orderOperators.has(operator)) return this.span(corners as number[], isInteger);

    const isDecided = new Set(corners).size === 1;
    return isDecided ? corners[0] : this.values.giveUp();
  }

  areEqual(left: unknown, right: unknown, isLoose = false): boolean {
    if (left === right) return true;
    if ([left, right].some((value) => value === null || value === undefined)) return false;

    const type = typeof sampleOf(left);
    const haveSamePrimitiveType = type === typeof sampleOf(right) && type !== "object";
    if (!isLoose && !haveSamePrimitiveType) return false;
    if (left === "" || right === "") return isLoose ? this.values.giveUp() : false;

    const leftBounds = this.boundsOf(left);
    const rightBounds = this.boundsOf(right);
    const areDisjoint = leftBounds.max < rightBounds.min || rightBounds.max < leftBounds.min;
    return areDisjoint ? false : this.values.giveUp();
  }

  /** `Math`, with the functions that delays are made of. */
  createMath(): Math {
    const lift =
      (apply: (...numbers: number[]) => number, rounds = false) =>
      (...args: number[]) => {
        if (!args.some(factsOf)) return apply(...args);

        const intervals = args.map((value) => this.boundsOf(value));
        const ends = [apply(...intervals.map(({ min }) => min)), apply(...intervals.map(({ max }) => max))];
        return this.span(ends, rounds || intervals.every(({ isInteger }) => isInteger));
      };

    const rounding = (["floor", "ceil", "round", "trunc"] as const).map((name) => [name, lift(Math[name], true)]);
    const pow = (base: number, exponent: number) => this.binary("**", base, exponent);
    const max = lift(Math.max);
    const abs = (value: number) =>
      factsOf(value) ? max(0, value, this.binary("*", value, -1) as number) : Math.abs(value);
    return { ...Object.fromEntries(rounding), abs, min: lift(Math.min), max, pow };
  }

  private span(ends: readonly number[], isInteger: boolean): number {
    return this.values.create({ type: "number", min: Math.min(...ends), max: Math.max(...ends), isInteger });
  }

  private boundsOf(value: unknown): Interval {
    const facts = factsOf(value);
    if (facts) return facts.type === "string" ? this.values.giveUp() : facts;

    const number = Number(value);
    return Number.isNaN(number) ? this.values.giveUp() : { min: number, max: number, isInteger: number % 1 === 0 };
  }
}

/** The largest absolute value in an interval. */
function magnitudeOf({ min, max }: Interval): number {
  return Math.max(max, -min);
}

/** True if `+` converts the value to a string. */
function isText(value: unknown): boolean {
  const sample = sampleOf(value);
  return typeof sample === "string" || sample instanceof Date;
}

function sampleOf(value: unknown): unknown {
  const facts = factsOf(value);
  return facts ? samples[facts.type] : value;
}

export function createHooks(values: UnknownValues, ids: RandomIds): ValueHooks {
  const arithmetic = new Operators(values);
  const key = createCheckingHook((value) => {
    if (factsOf(value)) values.giveUp();
  });
  const keys = createCheckingHook((collection) => {
    if (!Array.isArray(collection)) return;
    for (const item of collection) key(Array.isArray(item) ? item[0] : item);
  });
  const condition = createCheckingHook((value) => {
    // A proxy is always truthy. The comparison stops the search if the number may be 0.
    if (factsOf(value)?.type === "number") arithmetic.areEqual(value, 0);
  });

  return {
    binary(operator, left, right) {
      const ordersStrings = typeof left === "string" && orderOperators.has(operator);
      if (ordersStrings) for (const text of [left, right]) ids.reject(text);
      return arithmetic.binary(operator, left, right);
    },
    unary(operator, value) {
      if (factsOf(value)) return arithmetic.binary("*", value, operator === "-" ? -1 : 1);
      return operator === "-" ? -(value as number) : +(value as number);
    },
    sample: sampleOf,
    predicate: (callback) =>
      typeof callback === "function"
        ? new Proxy(callback, { apply: (...call) => condition(Reflect.apply(...call)) })
        : callback,
    lift: createLiftHook(values, arithmetic, ids),
    substitution: (value) => values.toText(value),
    template: (text) => values.revive(text),
    condition,
    key,
    keys,
    ...ids.createHooks(),
  };
}

function createLiftHook(values: UnknownValues, arithmetic: Operators, ids: RandomIds): ValueHooks["lift"] {
  const lifted = liftBuiltIns(values, arithmetic);

  return (builtIn) =>
    (...args: unknown[]) => {
      const [first] = args;
      // The text of Math.random(), or a part of an id in hexadecimal.
      const mayParseId = builtIn === Number && typeof first === "string" && /^0[.x]/.test(first);
      if (mayParseId) ids.reject(first);

      const implementation = args.some(factsOf) ? lifted.get(builtIn) : builtIn;
      return (implementation as (...args: unknown[]) => unknown)(...args);
    };
}

function liftBuiltIns(values: UnknownValues, arithmetic: Operators): Map<unknown, (...args: unknown[]) => unknown> {
  const isNumber = (value: unknown) => factsOf(value)?.type === "number";
  const isInteger = (value: unknown) => isNumber(value) && (factsOf(value)?.isInteger || values.giveUp());

  return new Map<unknown, (...args: unknown[]) => unknown>([
    [Number, (value) => arithmetic.binary("*", value, 1)],
    [String, (value) => values.revive(values.toText(value))],
    [Boolean, (value) => !isNumber(value) || !arithmetic.areEqual(value, 0)],
    [Number.isFinite, isNumber],
    [Number.isNaN, () => false],
    [Number.isInteger, isInteger],
    [Number.isSafeInteger, isInteger],
    [Object.is, (left, right) => arithmetic.areEqual(left, right)],
  ]);
}

/** The globals that differ in a search, because they accept unknown values. */
export function createSearchGlobals(values: UnknownValues) {
  const attempt = <T>(run: () => T, hasPlaceholders = false): T => {
    try {
      return values.revive(run());
    } catch (error) {
      // A proxy inside a Map can't be cloned, and a placeholder outside a string isn't JSON.
      if (hasPlaceholders || Object(error).name === "DataCloneError") values.giveUp();
      throw error;
    }
  };

  const stringify = (value: unknown, ...rest: []) =>
    values.revive(JSON.stringify(values.flatten(value), ...rest)?.replaceAll("‹date›", unknownText));
  const parse = (text: string, ...rest: []) => {
    const flatText = values.flatten(text);
    return attempt(() => JSON.parse(flatText, ...rest), flatText !== text);
  };

  return {
    Math: new Operators(values).createMath(),
    JSON: { stringify, parse },
    structuredClone: (value: unknown) => attempt(() => structuredClone(values.flatten(value))),
  };
}
