/** Makes a file name unique among processes and computers that share a folder. */
import { randomBytes } from "node:crypto";

export const randomSuffix = (): string => randomBytes(6).toString("hex");
