/**
 * The versions of the sandbox. Its engine and limits decide where a program is stopped, and so what mark it gets. A
 * lab's text therefore keeps the version with which its files were attached, and a released version never changes.
 *
 * 1. The first engine and limits.
 * 2. `Set` and `Map` spread their keys, and the limits come from scripts/sandbox/measure-limits.ts.
 * 3. A script has more memory, the log lasts for the whole run, and a stop says what filled its limit. A
 *    program can measure numbers.
 * 4. Only Python changes: a task's exception can be read later, and a loop around `sleep(0)` lets time pass.
 */
export const sandboxVersions = [1, 2, 3, 4] as const;
export type SandboxVersion = (typeof sandboxVersions)[number];

/** For texts and plans that name no version. */
export const firstSandboxVersion = 1 satisfies SandboxVersion;
export const latestSandboxVersion = 4 satisfies SandboxVersion;
/** For new labs without Python. They thus keep their saved tests and batches, and open in the earlier release. */
export const scriptSandboxVersion = 3 satisfies SandboxVersion;
export const sandboxVersionLimit = { name: "sandbox version", versionMax: latestSandboxVersion } as const;
/** For WebAssembly programs whose plan names no version. The first version did not run them. */
export const moduleSandboxVersion = 2 satisfies SandboxVersion;
/** The first version that runs Python. It also serves a Python program in a lab's text of an earlier version. */
export const pythonSandboxVersion = 3 satisfies SandboxVersion;
