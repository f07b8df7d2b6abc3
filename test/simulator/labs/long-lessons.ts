/**
 * Lessons whose runs are long. Their claims are checked with the default seed only, when test/browser/e2e/teacher.slow.test.ts
 * exports them. `quorate lessons files-on-cheap-drives --seeds 10` tests more seeds.
 */
export const longLessons: readonly string[] = ["files-on-cheap-drives", "fifty-servers"];
