/**
 * A standalone `expect` for requirements that run outside Vitest. It has Vitest's own matchers and those for searches.
 */
import {
  ASYMMETRIC_MATCHERS_OBJECT,
  chai,
  customMatchers,
  type ExpectStatic,
  getState,
  JestAsymmetricMatchers,
  JestChaiExpect,
  JestExtend,
  setState,
} from "@vitest/expect";
import { matchers } from "./requirements/matchers.ts";

chai.use(JestExtend);
chai.use(JestChaiExpect);
chai.use(JestAsymmetricMatchers);

export const expect = ((value: unknown, message?: string) => chai.expect(value, message)) as unknown as ExpectStatic;
const extendable = chai.expect as unknown as { extend(expect: ExpectStatic, matchers: object): void };
const asymmetric = (globalThis as unknown as Record<symbol, object>)[ASYMMETRIC_MATCHERS_OBJECT];
Object.assign(expect, chai.expect, asymmetric, {
  getState: () => getState(expect),
  setState: (state: object) => setState(state, expect),
  extend: (more: object) => extendable.extend(expect, more),
});
setState({ assertionCalls: 0 }, expect);
expect.extend(customMatchers as never);
expect.extend(matchers as never);
