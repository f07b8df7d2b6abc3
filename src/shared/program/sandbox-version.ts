/**
 * The sandbox's engine and limits decide where a program is stopped. There is one sandbox. A plan records its version,
 * so that a session can tell whether it was recorded with another.
 */
import { isPythonPath } from "./source-path.ts";

export const latestSandboxVersion = 4;
export const sandboxVersionLimit = { name: "sandbox version", versionMax: latestSandboxVersion } as const;

/** The version that last changed how this file runs. Version 4 changed only Python. */
export const sandboxVersionOf = (path: string): number => (isPythonPath(path) ? latestSandboxVersion : 3);
